// Operations of a key-value store in words.

import type { Operation } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { valueText } from '../../linearizability/explain/describe-operation.ts';
import { plural } from '../../plural.ts';
import {
  expectedVersion,
  type Reply,
  replyOf,
  type WatchResponse,
  watchStart,
  writtenValue,
} from './kv-calls.ts';

const maxResponses = 4;

/** `the put of 5 to a/1`, `the delete of a/1`. */
export function writeNoun(key: string, value: Json | undefined): string {
  return value === undefined ? `the delete of ${key}` : `the put of ${valueText(value)} to ${key}`;
}

/** `a/1 = 5`, `a/1 absent`. */
export function entryText(key: string, value: Json | undefined): string {
  return value === undefined ? `${key} absent` : `${key} = ${valueText(value)}`;
}

/** A clause that follows the name of a process. */
export function kvClause({ call, result }: Operation): string {
  const { f, key = '', value } = call;
  const reply = replyOf(f, result?.value);
  if (f === 'get') return `read ${entryText(key, reply.value)}${tokensText(reply)}`;
  if (f === 'list')
    return `listed ${key}* and got ${plural(reply.entries?.length ?? 0, 'key')}${tokensText(reply)}`;
  if (f === 'delete')
    return `deleted ${key}${reply.deleted === false ? ', which was absent' : ''}${tokensText(reply)}`;
  if (f === 'compact') return `compacted the revisions before ${valueText(value)}`;
  if (f === 'poll') return `received ${responsesText(reply)} on its watch`;
  if (f === 'watch') {
    const from = watchStart(call);
    return `watched ${key}* from ${from === undefined ? 'now' : `revision ${from}`} and received ${responsesText(reply)}`;
  }
  const condition =
    f === 'create'
      ? ' if absent'
      : f === 'update'
        ? ` if at version ${valueText(expectedVersion(call))}`
        : '';
  return `put ${valueText(writtenValue(call))} to ${key}${f === 'batch' ? '*' : condition}${tokensText(reply)}`;
}

function tokensText({ version, revision }: Reply): string {
  const tokens = [
    ...(version === undefined ? [] : [`version ${valueText(version)}`]),
    ...(revision === undefined ? [] : [`revision ${revision}`]),
  ];
  return tokens.length === 0 ? '' : ` [${tokens.join(', ')}]`;
}

function responsesText({ responses = [] }: Reply): string {
  const texts = responses.flatMap(responseText);
  const more = texts.length > maxResponses ? [`${texts.length - maxResponses} more responses`] : [];
  return texts.length === 0 ? 'nothing' : [...texts.slice(0, maxResponses), ...more].join(', then ');
}

function responseText({ events, progress, compacted }: WatchResponse): readonly string[] {
  if (progress !== undefined) return [`progress to revision ${progress}`];
  if (compacted !== undefined) return [`a compaction at revision ${compacted}`];
  const [first, last] = [events?.at(0)?.revision, events?.at(-1)?.revision];
  if (events === undefined || first === undefined) return [];
  return [
    `${plural(events.length, 'event')} at ${first === last ? `revision ${first}` : `revisions ${first} to ${last}`}`,
  ];
}
