// A store that accepts no write has nothing to lose, so its history shows nothing. In a run, the coverage check says so instead.

import type { CheckResult } from './checker.ts';
import type { History } from './history/history.ts';
import { canonicalJson, isJsonObject, type Json, sameValue } from './json.ts';
import { replyOf } from './objects/kv/reading/read-reply.ts';
import { hasMicroOps } from './objects/log/log-calls.ts';

/** The calls of the built-in objects that give the store something to keep, or to get right. */
const writes: ReadonlySet<string> = new Set(
  'write cas put create update batch append add increment decrement enqueue push send acquire transfer generate echo'.split(
    ' ',
  ),
);

export const noAcknowledgedWrite = 'no write was acknowledged';

/** A call that fails this often and never succeeds was not tested. */
export const maxFailures = 10;

export function nothingToCheck(result: CheckResult, reason: string): CheckResult {
  return { ...result, validity: 'unknown', summary: `nothing to check: ${reason}` };
}

/** Whether clients kept trying to look at the store, and only unconditional writes succeeded, which fit any order. */
export function hasOnlyBlindWrites(history: History): boolean {
  const blind = new Set(['write', 'put', 'append', 'add', 'enqueue', 'push']);
  let failures = 0;
  for (let index = 0; index < history.length; index++) {
    if (history.type(index) !== 'invoke' || history.isNemesis(index) || blind.has(history.f(index))) continue;
    if (history.operation(index)?.result !== undefined) return false;
    failures++;
  }
  return failures >= maxFailures;
}

export function hasAttemptedWrite(history: History): boolean {
  return history.raw.columns.f.some((_, index) => writes.has(history.f(index)) && !history.isNemesis(index));
}

/** `object` names the model or checker. */
export function hasAcknowledgedWrite(history: History, object?: string): boolean {
  for (let index = 0; index < history.length; index++) {
    if (history.type(index) !== 'ok' || history.isNemesis(index)) continue;
    const addsNothing = object === 'counter' && history.value(history.partner(index)) === 0;
    if (!addsNothing && isWrite(history, index)) return true;
  }
  return false;
}

function isWrite(history: History, completion: number): boolean {
  const [f, argument] = [history.f(completion), history.value(history.partner(completion))];
  if (hasMicroOps(argument)) return argument.some(([name]) => name === 'send' || name === ':send');
  if (f === 'create' || f === 'update')
    return replyOf(f, history.value(completion), argument).isRejected !== true;
  // A register's deletes are writes of null.
  return writes.has(f) && !(f === 'write' && argument === null);
}

/** Whether a read returned the value of a write whose reply was lost, which acknowledges that write too. */
export function hasObservedWrite(history: History): boolean {
  const operations = history.operations();
  const partsOf = (value: Json = null): readonly Json[] => {
    if (Array.isArray(value)) return value.flatMap(partsOf);
    if (isJsonObject(value)) return Object.values(value).flatMap(partsOf);
    return value === null ? [] : [value];
  };
  const written = new Set(
    operations
      .filter(({ call, result }) => result === undefined && writes.has(call.f))
      .flatMap(({ call: { f, value } }) => partsOf(f === 'cas' && Array.isArray(value) ? value[1] : value))
      .map(canonicalJson),
  );
  return operations.some(
    ({ call, result }) =>
      call.f !== 'release' && partsOf(result?.value).some((part) => written.has(canonicalJson(part))),
  );
}

/** Whether two reads returned different results. A bank's history may record only its reads. */
export function hasChangingReads(history: History): boolean {
  const reads = history.opsWhere(
    ({ type, f, value }) => type === 'ok' && f === 'read' && value !== undefined,
  );
  return reads.some(({ value }) => !sameValue(value, reads[0]?.value));
}
