// Finds the acknowledged keys that the final reads have asked for, and have never got. Pure.

import type { History } from '../history/history.ts';
import type { Call, Op } from '../history/operation.ts';
import { isRead } from '../history/reads.ts';
import { canonicalJson, type Json } from '../json.ts';
import { pushTo } from '../push-to.ts';

/** A poll consumes what it returns, so its failure says nothing about a key. */
const plainReads = ['read', 'get'];

/**
 * By key as JSON, the completions of its reads. `from` is the index at which the final phase begins. With `node`, only the reads of that
 * node's clients count.
 */
export function unreadableKeys(
  history: History,
  from: number,
  node?: string,
): ReadonlyMap<string, readonly Op[]> {
  const failures = new Map<string, Op[]>();
  const returned = new Set<string>();
  for (const [call, completion] of readsFrom(history, from)) {
    for (const key of node === undefined || call.node === node ? keysOf(call) : []) {
      if (history.type(completion) === 'ok') returned.add(key);
      else pushTo(failures, key, history.op(completion));
    }
  }
  const unread = [...failures].filter(([key]) => !returned.has(key));
  const owed = unread.length === 0 ? new Set<string>() : acknowledgedKeys(history);
  return new Map(unread.filter(([key]) => owed.has(key)));
}

/** The invocations of the reads that began between these indexes, each with the index of its completion. */
export function readsFrom(
  history: History,
  from: number,
  to = history.length,
): readonly (readonly [Op, number])[] {
  return [...completedCalls(history, from, to)].filter(([call]) => isRead(call, plainReads));
}

/** Without the keys that may have been deleted, for which an adapter may pass on "not found" as an error. */
function acknowledgedKeys(history: History): ReadonlySet<string> {
  const written = new Set<string>();
  const deleted = new Set<string>();
  for (const [call, completion] of completedCalls(history, 0, history.length)) {
    const type = history.type(completion);
    if (call.f === 'delete' && type !== 'fail') for (const key of keysOf(call)) deleted.add(key);
    else if (type === 'ok') for (const key of writtenKeysOf(call)) written.add(key);
  }
  for (const key of deleted) written.delete(key);
  return written;
}

/** The clients' invocations between these indexes, each with the index of its completion. */
function* completedCalls(history: History, from: number, to: number): Generator<readonly [Op, number]> {
  for (let index = from; index < to; index++) {
    const completion = history.partner(index);
    if (completion > index && !history.isNemesis(index)) yield [history.op(index), completion];
  }
}

/** A call without a key is about the one object of its workload. */
function keysOf(call: Call): readonly string[] {
  const keys = microOpsOf(call)?.map(([, key]) => key) ?? [call.key];
  return keys.map((key) => canonicalJson(key ?? null));
}

function writtenKeysOf(call: Call): readonly string[] {
  if (isRead(call)) return [];
  const writes = microOpsOf(call)?.filter(([f]) => f !== 'r');
  return keysOf(writes === undefined ? call : { ...call, value: writes });
}

function microOpsOf({ f, value }: Call): readonly (readonly Json[])[] | undefined {
  return f === 'txn' && Array.isArray(value) ? value.filter((each) => Array.isArray(each)) : undefined;
}
