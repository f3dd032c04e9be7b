// Operations of a key-value store in words.

import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import { valueText } from '../../linearizability/explain/describe-operation.ts';
import { failedOperation } from '../../linearizability/explain/explanation.ts';
import { plural } from '../../plural.ts';
import { type Reply, type WatchResponse } from './kv-calls.ts';
import { replyOf } from './reading/read-reply.ts';
import { readRequest } from './reading/read-request.ts';

const maxResponses = 4;

/** The operation that was invoked at `id`, even if it failed. */
export function operationAt(history: History, id: number): Operation {
  return history.operation(id) ?? failedOperation(history, id);
}

/** A clause that follows the name of a process. */
export function kvClause({ call, result, completedAt }: Operation): string {
  const { f, key = '', value } = call;
  const request = readRequest(call);
  const reply = replyOf(f, result?.value, value);
  if (f === 'get')
    return `read ${key} ${reply.value === undefined ? 'absent' : `= ${valueText(reply.value)}`}${tokensText(reply)}`;
  if (f === 'list')
    return `listed ${key}* and got ${plural(reply.entries?.length ?? 0, 'key')}${tokensText(reply)}`;
  if (f === 'compact') return `compacted the revisions before ${valueText(value)}`;
  if (f === 'poll') return `received ${responsesText(reply)} on its watch`;
  if (f === 'watch') {
    const from = request.revision === undefined ? 'now' : `revision ${request.revision}`;
    return `watched ${key}* from ${from} and received ${responsesText(reply)}`;
  }
  const expected = request.ifVersion ?? request.ifRevision;
  const condition =
    f === 'create' ? ' if absent' : expected === undefined ? '' : ` if at version ${valueText(expected)}`;
  const target = f === 'delete' ? key : `${valueText(request.value)} to ${key}${f === 'batch' ? '*' : ''}`;
  const attempt = `tried to ${f === 'delete' ? 'delete' : 'put'} ${target}${condition}`;
  if (completedAt === Infinity) return `${attempt}, with an unknown outcome`;
  if (result === undefined || result.mismatch === true || reply.isRejected === true)
    return `${attempt}, and was rejected`;
  const found = reply.deleted === false ? ', which was absent' : '';
  return `${f === 'delete' ? 'deleted' : 'put'} ${target}${condition}${found}${tokensText(reply)}`;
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
