// Short descriptions of what a node sent, wrote and synced.

import { constants } from 'node:os';
import { plural } from '../../../../checkers/plural.ts';
import type { Crash, FileWrite, Sync, Transfer } from '../inspection/journal.ts';
import { type ClientOperation, mentionAt } from './client-operations.ts';

const maxPreview = 56;
/** How many bytes a preview shows before the operation's key. */
const lead = 12;
const binaryRun = /[^\r\n\t -~]+/;
/** Shorter text turns up in binary data by chance. */
const minReadable = 8;

/** Shows the part of the bytes that names the operation, and of HTTP only the first line and the body. */
export function previewOf({ bytes, size, mask }: Transfer | FileWrite, operation?: ClientOperation): string {
  const [, line, headers = '', body = bytes] =
    /^([^\r\n]*\bHTTP\/1\.\d[^\r\n]*)\r\n(.*?)\r\n\r\n(.*)$/s.exec(bytes) ?? [];
  const content = withoutChunkLengths(body, /^transfer-encoding:.*chunked/im.test(headers));
  const essence = line === undefined ? content : `${line.replace(/ ?HTTP\/1\.\d ?/, '')} ${content}`;
  const masked = mask?.(essence) ?? essence;
  const isBinary = binaryRun.test(essence);
  const text = (isBinary ? readableParts(masked, operation) : masked).replace(/[\r\n\t ]+/g, ' ').trim();
  if (text === '') return plural(size, 'byte');
  const mention = operation === undefined ? -1 : mentionAt(operation, text);
  const start = mention + lead * 2 > maxPreview && text.length > maxPreview ? mention - lead : 0;
  const shown = `${start > 0 ? '…' : ''}${text.slice(start, start + maxPreview)}${text.length > start + maxPreview ? '…' : ''}`;
  return isBinary ? `${shown} (${plural(size, 'byte')})` : shown;
}

/** Chunks may be sent after their headers, so bytes that are nothing but whole chunks count too. */
function withoutChunkLengths(body: string, isChunked: boolean): string {
  let [content, rest] = ['', body];
  for (let head; (head = /^([\da-f]+)\r\n/i.exec(rest));) {
    const end = head[0].length + Number.parseInt(head[1] ?? '', 16);
    if (!isChunked && !rest.startsWith('\r\n', end)) return body;
    content += rest.slice(head[0].length, end);
    rest = rest.slice(end + 2);
  }
  return isChunked || rest === '' ? content + rest : body;
}

/** The words in binary data, and the operation's key and value if it has both. */
function readableParts(bytes: string, operation: ClientOperation | undefined): string {
  const needles = operation !== undefined && mentionAt(operation, bytes) >= 0 ? operation.needles : [];
  const parts = bytes.split(binaryRun).flatMap((run) => {
    if (run.trim().length >= minReadable && /[a-z]{4}|[A-Z]{4}/.test(run)) return run.trim();
    return needles.flatMap(({ key, value }) => [
      ...(key !== undefined && run.includes(key) ? [key] : []),
      ...(run.trim() === value ? [value] : []),
    ]);
  });
  return [...new Set(parts)].join('·');
}

/** Relative to the node's directory, if it is there. */
export function fileText({ node, path }: FileWrite | Sync): string {
  return path === undefined ? 'its files' : (path.split(`/nodes/${node}/`)[1] ?? path);
}

/** `bytes 120–131 of data/log`. `end` is exclusive. */
export function rangeText(write: FileWrite, start = write.offset, end = start + write.size): string {
  return `bytes ${start}–${end - 1} of ${fileText(write)}`;
}

/** Undefined if the call did all that it was asked to. */
export function failureText(call: FileWrite | Sync): string | undefined {
  const { result = 0 } = call;
  if (result < 0) return `failed with ${nameOf(constants.errno, -result)}`;
  return call.kind === 'write' && result < call.size
    ? `wrote only ${result} of ${call.size} bytes`
    : undefined;
}

export function crashText({ signal }: Crash): string {
  return signal === 0 ? 'exits with an error' : `gets ${nameOf(constants.signals, signal)}`;
}

function nameOf(names: object, number: number): string {
  return Object.entries(names).find(([, each]) => each === number)?.[0] ?? String(number);
}
