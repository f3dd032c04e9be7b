// Smoke-tests an adapter on a healthy cluster, so that a bug in it gives a clear error instead of a violation later.

import { actions } from '../../../checkers/actions/steps.ts';
import type { Call } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import { AdapterError } from '../../../harness/core/errors.ts';
import type { RunTime } from '../../../harness/core/time/run-time.ts';
import type { Store, StoreNode } from '../adapter.ts';
import { connectOrPause, isDefinite } from '../clients/adapter-client.ts';
import { describeResult, ResultError, valueOf, valueOfReply } from '../clients/call-results.ts';
import { detectUnawaited, type WatchedCall } from '../clients/detect-unawaited.ts';
import { untilAborted } from '../clients/fresh-signal.ts';
import { callsOf } from '../clients/store-calls.ts';
import { placeOfCall } from '../label-calls.ts';
import { type FirstCalls, firstCalls } from './first-calls.ts';
import { type Canary, type ReadBackReport, readBack } from './read-back.ts';
import { CallError, isUserBug } from './until-done.ts';

/** Limit for one call: a store may delay writes until it has elected a leader. */
const callMs = 10_000;

export interface EarlierTries extends ReadBackReport {
  /** One of them may have written its value. */
  mayHaveWritten: boolean;
  /** Called when the store has completed a call. */
  readonly onAnswer?: () => void;
}

/** A single try. Throws CallError for errors of the functions, and UsageError for results that are impossible in an empty store. */
export async function smokeCheck<Connection>(
  store: Store<Connection>,
  object: string,
  at: StoreNode,
  time: RunTime,
  signal: AbortSignal,
  tries: EarlierTries,
): Promise<void> {
  const key = `faultline-canary-${at.node}`;
  const calls = callsOf(store)[object] ?? {};
  const first = Object.hasOwn(firstCalls, object) ? firstCalls[object] : undefined;
  let connection: Connection | undefined;
  let completed = 0;
  const usageError = (what: string) => new AdapterError(store.name, what);
  const within = async <T>(name: string, work: (fresh: AbortSignal) => T | Promise<T>): Promise<T> => {
    const limit = time.timeout(callMs);
    try {
      const result = await untilAborted(AbortSignal.any([signal, limit]), work);
      if (name !== 'connect') tries.onAnswer?.();
      completed++;
      return result;
    } catch (error) {
      if (error instanceof ResultError) tries.suspicion = usageError(error.message);
      const hint = store.client === undefined ? '' : '; does the client process flush each reply?';
      throw new CallError(
        name,
        limit.aborted ? new Error(`no result after ${callMs / 1000} s${hint}`) : error,
        // An error that the adapter expects, such as a follower's refusal, says least.
        isDefinite(error, store.definite) ? -1 / (completed + 1) : completed,
      );
    }
  };
  const call = (one: Call, fresh: AbortSignal): unknown =>
    calls[one.f]?.(connection as Connection, { f: one.f, key: one.key ?? key, value: one.value }, fresh);
  const look = (one: Call) => within(one.f, async (fresh) => valueOf(await call(one, fresh), one.f).value);
  try {
    connection = (
      store.connect === undefined ? at : await within('connect', (fresh) => store.connect?.(at, fresh))
    ) as Connection;
    // Actions cannot be tried without an effect, and a container's port proxy accepts connections before its server does.
    if (object === actions && store.connect === undefined) await connectOrPause(store, at, time, signal);
    // A key-value store may have any subset of the calls.
    if (first === undefined || [first.change, first.look].some((one) => one && !(one.f in calls))) return;
    const { change, expected, shows, undo } = first;
    const before = first.look && (await look(first.look));
    if (first.look !== undefined) {
      tries.suspicion = undefined;
      if (!isEmpty(first, object, before) && !tries.mayHaveWritten)
        throw usageError(`${at.node} ${notEmpty(first.look.f, key, before)}`);
    }
    tries.mayHaveWritten = true;
    const { answer, isUnawaited } = await within(change.f, (fresh) =>
      detectUnawaited(() => call(change, fresh)),
    );
    if (isUnawaited) throw usageError(unawaited(change.f));
    const { value: told } = await within(change.f, () =>
      change.value === undefined ? valueOf(answer, change.f) : valueOfReply(answer, change.f),
    );
    if (first.look === undefined) {
      if (!shows(told))
        throw usageError(`${change.f} returned ${describeResult(answer)}; it must return ${expected}`);
      if (undo !== undefined) await within(undo.f, (fresh) => call(undo, fresh));
      return;
    }
    const { look: reading } = first;
    const canary: Canary = {
      adapter: store.name,
      node: at.node,
      key,
      calls: { ...first, look: reading },
      read: (ofKey) => look({ ...reading, key: ofKey }),
      write: (ofKey) => within(change.f, (fresh) => call({ ...change, key: ofKey }, fresh)),
      mayBeStale: (value) => isEmpty(first, object, value) || (typeof value === 'number' && value === before),
    };
    await readBack(canary, tries, time, signal);
    if (calls['cas'] !== undefined && object === 'register') {
      const cas = (to: number) =>
        within('cas', (fresh) => detectUnawaited(() => call({ f: 'cas', value: [1, to] }, fresh)));
      // One that swaps, and one that does not.
      const userError = (await findCasBug(cas, 2)) ?? (await findCasBug(cas, 3));
      if (userError !== undefined)
        throw usageError(`${userError} ${placeOfCall(store, object, 'cas')}`.trimEnd());
    }
  } finally {
    await disconnect(store, connection, time);
  }
}

function unawaited(f: string): string {
  return `${f} returned before the store could have replied; \`await\` the call that sends the value`;
}

/** A store may reject a cas here, so only errors in the user's code are meaningful. */
async function findCasBug(
  cas: (to: number) => Promise<WatchedCall<unknown>>,
  to: number,
): Promise<string | undefined> {
  try {
    const { answer, isUnawaited } = await cas(to);
    if (isUnawaited) return unawaited('cas');
    return typeof answer === 'boolean'
      ? undefined
      : `cas returned ${describeResult(answer)}; it must return true (swapped) or false`;
  } catch (error) {
    return error instanceof CallError && isUserBug(error.cause) ? error.message : undefined;
  }
}

/** Ignores errors and hangs, since the check is over. */
async function disconnect<Connection>(
  store: Store<Connection>,
  connection: Connection | undefined,
  time: RunTime,
): Promise<void> {
  if (connection === undefined || store.disconnect === undefined) return;
  await untilAborted(time.timeout(callMs), () => store.disconnect?.(connection)).catch(() => {});
}

function isEmpty(first: FirstCalls, object: string, value: Json | undefined): boolean {
  if (first.isEmpty !== undefined) return first.isEmpty(value);
  if (value === undefined || object === 'register') return value === undefined;
  return value === 0 || (Array.isArray(value) && value.length === 0);
}

function notEmpty(f: string, key: string, value: Json | undefined): string {
  return (
    `is not empty at the start: ${f} returns ${JSON.stringify(value)} for ${key}, which was never written. ` +
    `${f} must return undefined or null for an absent key, and the store must keep its data in the \`data\` directory`
  );
}
