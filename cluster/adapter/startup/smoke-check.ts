// Smoke-tests an adapter on a healthy cluster, so that a bug in it gives a clear error instead of a violation later.

import { actions } from '../../../checkers/actions/steps.ts';
import type { Call } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import { AdapterError } from '../../../harness/core/errors.ts';
import type { RunTime } from '../../../harness/core/time/run-time.ts';
import type { Store, StoreNode } from '../adapter.ts';
import { connectOrPause, isDefinite } from '../clients/adapter-client.ts';
import { describeResult, valueOf, valueOfReply } from '../clients/call-results.ts';
import { detectUnawaited, type WatchedCall } from '../clients/detect-unawaited.ts';
import { untilAborted } from '../clients/fresh-signal.ts';
import { callsOf } from '../clients/store-calls.ts';
import { placeOfCall } from '../label-calls.ts';
import { firstCalls } from './first-calls.ts';
import { CallError, isUserBug } from './until-done.ts';

/** For stores that answer reads from replicas that lag. */
const visibleMs = 5_000;
const pollMs = 50;
/** Limit for one call: a store may delay writes until it has elected a leader. */
const callMs = 10_000;

export interface EarlierTries {
  /** One of them may have written its value. */
  mayHaveWritten: boolean;
  /** Called when the store has completed a call. */
  readonly onAnswer?: () => void;
  /** Called if the store has lost the first write, and kept a second one, which shows that the adapter is right. */
  readonly onLoss?: (sentence: string) => void;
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
  const within = async <T>(name: string, work: (fresh: AbortSignal) => T | Promise<T>): Promise<T> => {
    const limit = time.timeout(callMs);
    try {
      const result = await untilAborted(AbortSignal.any([signal, limit]), work);
      if (name !== 'connect') tries.onAnswer?.();
      completed++;
      return result;
    } catch (error) {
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
  const usageError = (what: string) => new AdapterError(store.name, what);
  try {
    connection = (
      store.connect === undefined ? at : await within('connect', (fresh) => store.connect?.(at, fresh))
    ) as Connection;
    // Actions cannot be tried without an effect, and a container's port proxy accepts connections before its server does.
    if (object === actions && store.connect === undefined) await connectOrPause(store, at, time, signal);
    // A key-value store may have any subset of the calls.
    if (first === undefined || [first.change, first.look].some((one) => one && !(one.f in calls))) return;
    const { change, expected, shows, undo } = first;
    if (first.look !== undefined) {
      const before = await look(first.look);
      if (!(first.isEmpty?.(before) ?? isEmpty(object, before)) && !tries.mayHaveWritten) {
        throw usageError(`${at.node} ${notEmpty(first.look.f, key, before)}`);
      }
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
    const awaitChange = (ofKey: string) =>
      awaitValue(() => look({ ...reading, key: ofKey }), shows, time, signal);
    const miss = await awaitChange(key);
    if (miss !== undefined) {
      const seen = `${at.node} acknowledged the ${change.f} of 1 to ${key}, but ${reading.f} returns ${miss} ${visibleMs / 1000} s later, with no fault active`;
      const secondKey = `${key}-2`;
      // As with the first key, whose absence a cache may have kept.
      await look({ ...reading, key: secondKey });
      await look({ ...change, key: secondKey });
      if ((await awaitChange(secondKey)) !== undefined)
        throw usageError(
          `${seen}: either the adapter's ${reading.f} or ${change.f} is wrong, or the store lost the ${change.f}; expected ${expected}`,
        );
      // A replica that was slow to start has it by now.
      if ((await awaitChange(key)) !== undefined)
        tries.onLoss?.(
          `lost write before the test: ${seen}, while a later ${change.f} to ${secondKey} was read back`,
        );
    }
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

/** Undefined once the value shows the change. Otherwise the last value, as text. */
async function awaitValue(
  look: () => Promise<Json | undefined>,
  shows: (value: Json | undefined) => boolean,
  time: RunTime,
  signal: AbortSignal,
): Promise<string | undefined> {
  const startedAt = performance.now();
  for (let value = await look(); !shows(value); value = await look()) {
    if (performance.now() - startedAt > visibleMs) return JSON.stringify(value) ?? 'nothing';
    await time.sleep(pollMs, signal);
  }
  return undefined;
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

function isEmpty(object: string, value: Json | undefined): boolean {
  if (value === undefined || object === 'register') return value === undefined;
  return value === 0 || (Array.isArray(value) && value.length === 0);
}

function notEmpty(f: string, key: string, value: Json | undefined): string {
  return (
    `is not empty at the start: ${f} returns ${JSON.stringify(value)} for ${key}, which was never written. ` +
    `${f} must return undefined or null for an absent key, and the store must keep its data in the \`data\` directory`
  );
}
