// Decodes a file to UTF-8: decompresses gzip, and converts UTF-16 and CR line endings. The encoding is
// detected from the first bytes rather than the file name, so that pipes work too.

import { Buffer } from 'node:buffer';
import { once } from 'node:events';
import { createGunzip } from 'node:zlib';
import { HistoryFileError } from '../history/history-file-error.ts';
import { LineEnds } from './line-ends.ts';

/** Enough to detect a tar archive, whose signature has the highest offset. */
const signatureBytes = 262;

interface Signature {
  readonly bytes: readonly number[];
  readonly at?: number;
  readonly what: string;
  readonly fix: string;
}

const gzip = [0x1f, 0x8b];
const unreadable: readonly Signature[] = [
  { bytes: [0x28, 0xb5, 0x2f, 0xfd], what: 'compressed with zstd', fix: 'decompress it with zstd -d' },
  { bytes: [0xfd, 0x37, 0x7a, 0x58, 0x5a], what: 'compressed with xz', fix: 'decompress it with xz -d' },
  { bytes: [0x42, 0x5a, 0x68, 0x39], what: 'compressed with bzip2', fix: 'decompress it with bzip2 -d' },
  {
    bytes: [0x50, 0x4b, 0x03, 0x04],
    what: 'a ZIP archive or a spreadsheet workbook',
    fix: 'extract it, or save the sheet as CSV',
  },
  { bytes: [0xd0, 0xcf, 0x11, 0xe0], what: 'a spreadsheet workbook', fix: 'save the sheet as CSV' },
  { bytes: [0x75, 0x73, 0x74, 0x61, 0x72], at: 257, what: 'a tar archive', fix: 'extract it with tar xf' },
  {
    bytes: [...Buffer.from('JEPSEN\0')],
    what: "in Jepsen's binary format, which Faultline cannot read",
    fix: 'pass the history.edn that Jepsen writes to the same directory when a test ends',
  },
  { bytes: [0xff, 0xfe, 0, 0], what: 'UTF-32 text', fix: 'save it as UTF-8' },
  { bytes: [0, 0, 0xfe, 0xff], what: 'UTF-32 text', fix: 'save it as UTF-8' },
];

export class FileDecoder {
  readonly #name: string;
  /** Whether the data ended too early, so that {@link decode} returned only the beginning of the file. */
  isTruncated = false;

  /** `name` is the file name for messages. */
  constructor(name: string) {
    this.#name = name;
  }

  /** Decodes chunk by chunk, so the file may have any size. Throws a HistoryFileError. */
  async *decode(chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    const { beginning, whole } = await peek(chunks);
    const lineEnds = new LineEnds();
    for await (const chunk of this.#textOf(hasBytes(beginning, gzip) ? this.#decompress(whole) : whole))
      yield lineEnds.convert(chunk);
    yield* lineEnds.end();
  }

  async *#textOf(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    const { beginning, whole } = await peek(chunks);
    const signature = unreadable.find((toAsyncGenerator) =>
      hasBytes(beginning, toAsyncGenerator.bytes, toAsyncGenerator.at),
    );
    if (signature !== undefined) throw this.#error(`is ${signature.what}; ${signature.fix}`);
    const encoding = utf16EncodingOf(beginning);
    if (encoding !== undefined) yield* this.#fromUtf16(whole, encoding);
    else if (isBinary(beginning))
      throw new HistoryFileError(
        this.#name,
        1,
        'this is a binary file; expected a text history in JSON, EDN or a table',
      );
    else yield* whole;
  }

  async *#decompress(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    try {
      yield* gunzipped(chunks);
    } catch (error) {
      const { code = '', message } = error as NodeJS.ErrnoException;
      // Not a zlib error: the source stream failed.
      if (!code.startsWith('Z_')) throw error;
      if (code !== 'Z_BUF_ERROR')
        throw this.#error(`is a damaged gzip file (${message}); copy it again from its source`, error);
      this.isTruncated = true;
    }
  }

  async *#fromUtf16(chunks: AsyncIterable<Uint8Array>, encoding: string): AsyncGenerator<Uint8Array> {
    const decoder = new TextDecoder(encoding, { fatal: true });
    let length = 0;
    for await (const chunk of chunks) {
      length += chunk.length;
      try {
        yield Buffer.from(decoder.decode(chunk, { stream: true }));
      } catch (error) {
        throw this.#error('is corrupt UTF-16 text; save it as UTF-8', error);
      }
    }
    if (length % 2 === 1) this.isTruncated = true;
  }

  #error(message: string, cause?: unknown): HistoryFileError {
    return new HistoryFileError(this.#name, undefined, message, { cause });
  }
}

interface Peeked {
  /** Enough bytes to detect the encoding, or all if there are fewer. */
  readonly beginning: Uint8Array;
  /** The whole stream, including the bytes that were already read. */
  readonly whole: AsyncIterable<Uint8Array>;
}

async function peek(chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<Peeked> {
  const rest = toAsyncGenerator(chunks);
  let beginning = new Uint8Array();
  while (beginning.length < signatureBytes) {
    const next = await rest.next();
    if (next.done === true) break;
    // A copy, because the source may reuse its buffer.
    beginning = Uint8Array.from(Buffer.concat([beginning, next.value]));
  }
  return { beginning, whole: prepend(beginning, rest) };
}

async function* toAsyncGenerator(
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): AsyncGenerator<Uint8Array, void> {
  yield* chunks;
}

async function* prepend(beginning: Uint8Array, rest: AsyncGenerator<Uint8Array>): AsyncGenerator<Uint8Array> {
  if (beginning.length > 0) yield beginning;
  yield* rest;
}

/** A slice of this size expands to at most 17 MB, because gzip's best compression ratio is about 1000:1. */
const sliceBytes = 16 * 1024;

/** If the data is truncated, yields everything up to that point before throwing. */
async function* gunzipped(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const gunzip = createGunzip({ chunkSize: 2 ** 20 });
  const parts: Uint8Array[] = [];
  gunzip.on('data', (part: Uint8Array) => void parts.push(part));
  const end = once(gunzip, 'end');
  // Prevents an unhandled rejection; the promise is awaited below.
  end.catch(() => {});
  for await (const chunk of chunks) {
    for (let at = 0; at < chunk.length && !gunzip.readableEnded; at += sliceBytes) {
      const slice = chunk.subarray(at, at + sliceBytes);
      await Promise.race([end, new Promise<void>((resolve) => gunzip.write(slice, () => resolve()))]);
      yield* parts.splice(0);
    }
    // Anything after the last gzip member is padding.
    if (gunzip.readableEnded) break;
  }
  gunzip.end();
  try {
    await end;
  } finally {
    yield* parts.splice(0);
  }
}

/**
 * Binary formats have a zero byte near their beginning. Text can have some after a power loss, but only at
 * its end.
 */
function isBinary(bytes: Uint8Array): boolean {
  return bytes.subarray(0, 16).includes(0);
}

function hasBytes(beginning: Uint8Array, bytes: readonly number[], at = 0): boolean {
  return bytes.every((byte, index) => beginning[at + index] === byte);
}

/** Detected by the byte order mark, or by the zero bytes of the first two ASCII characters. */
function utf16EncodingOf([first, second, third, fourth]: Uint8Array): string | undefined {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  if (first !== 0 && second === 0 && third !== 0 && fourth === 0) return 'utf-16le';
  if (first === 0 && second !== 0 && third === 0 && fourth !== 0) return 'utf-16be';
  return undefined;
}
