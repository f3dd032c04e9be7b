// Requests for one key as transactions that only take effect while the key's shard is in the group.

import type { ReadRequest, Reply, Request } from '../server/request.ts';
import type { Condition, RegisterCommand, Transaction } from '../state-machine/command.ts';
import type { Found, OperationResult } from '../state-machine/operation.ts';

/** A request for one key. */
export type KeyRequest =
  Extract<ReadRequest, { readonly key: string }> | Exclude<RegisterCommand, Transaction>;

export type GuardedReply =
  | { readonly kind: 'reply'; readonly reply: Reply }
  /** Nothing was executed. `record`: what the group's record of the shard says. */
  | { readonly kind: 'not-there'; readonly record: Found };

export function isKeyRequest(request: Request): request is KeyRequest {
  return 'key' in request;
}

/** `record`: the key of the shard's record, which the conditions are about. */
export function guarded(request: KeyRequest, record: string, conditions: readonly Condition[]): Request {
  const { key } = request;
  const readRecord = { op: 'read', key: record } as const;
  const txn = { op: 'txn', if: conditions, else: [readRecord] } as const;
  if (request.op === 'read') {
    const { key: _, ...read } = request;
    return { ...read, txn: { ...txn, then: [{ op: 'read', key }] } };
  }
  if (request.op !== 'cas') return { ...txn, then: [request] };
  return {
    ...txn,
    if: [...conditions, { key, value: request.from }],
    then: [{ op: 'write', key, value: request.to }],
    else: [readRecord, { op: 'read', key }],
  };
}

/** `holds`: whether the record says that the shard is there. */
export function answerOf(request: KeyRequest, reply: Reply, holds: (record: Found) => boolean): GuardedReply {
  if (reply.kind !== 'transacted') return { kind: 'reply', reply };
  const [first, second] = reply.results;
  if (reply.branch === 'then') {
    return { kind: 'reply', reply: request.op === 'cas' ? { kind: 'swapped' } : replyOf(first) };
  }
  const record = foundIn(first);
  // The other condition of a cas has failed.
  if (holds(record)) return { kind: 'reply', reply: { kind: 'mismatch', found: foundIn(second) } };
  return { kind: 'not-there', record };
}

function replyOf(result: OperationResult | undefined): Reply {
  if (result?.kind === 'written' || result?.kind === 'appended' || result?.kind === 'added') return result;
  return { kind: 'found', found: foundIn(result) };
}

/** Without the version, which clients see only in transactions. */
export function foundIn(result: OperationResult | undefined): Found {
  if (result?.kind !== 'found') throw new Error(`a read answered with ${result?.kind ?? 'nothing'}`);
  const { value } = result.found;
  return value === undefined ? {} : { value };
}
