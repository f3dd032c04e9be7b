// One process's client for an adapter. It converts the adapter's results and errors to outcomes.

import { failureText } from '../../../checkers/actions/steps.ts';
import type { Call, Outcome } from '../../../checkers/history/operation.ts';
import { errorText } from '../../../harness/core/error-text.ts';
import { failedAssertionCode } from '../../../harness/core/failed-assertion.ts';
import { withHttpStatus } from '../../../harness/core/http-responses.ts';
import { acceptsConnections } from '../../../harness/core/process/accepts-connections.ts';
import type { Client } from '../../../harness/core/system.ts';
import type { RunTime } from '../../../harness/core/time/run-time.ts';
import { withoutStack } from '../../../harness/core/without-stack.ts';
import { failedOutcome, failure } from '../../built-in/client/exchange.ts';
import { failureOf } from '../actions/thrown-errors.ts';
import type { Store, StoreNode } from '../adapter.ts';
import { placeOfCall } from '../label-calls.ts';
import { describeUserBug } from '../startup/until-done.ts';
import {
  customReply,
  describeResult,
  isResponse,
  kindOf,
  NoError,
  RefusedError,
  ResultError,
  refuseNoAnswer,
  refuseOtherKind,
  registerKinds,
  valueOf,
  valueOfReply,
  wholeReply,
} from './call-results.ts';
import { CallSignals } from './call-signals.ts';
import { ClientProcess } from './client-process.ts';
import type { StoreOutcome } from './follow-leader.ts';
import { withFreshSignal } from './fresh-signal.ts';
import { isSystemError, KeptConnection } from './kept-connection.ts';
import { kvOutcome, kvReads } from './kv-functions.ts';
import { deleteOutcome } from './register-delete.ts';
import { callsOf } from './store-calls.ts';
import { WatchStream } from './watch-stream.ts';

/** Pause after a failed connection, so that clients of a dead node do not use up the rate of operations. */
const afterFailureMs = 100;

/** Longer than a container's port proxy needs to notice that nothing is listening behind it. */
const openForMs = 30;

interface ClientOptions {
  readonly keepsConnection?: boolean;
  /** A reply to such a function is its result, even if it is `false`. */
  readonly isOwnCall?: ((f: string) => boolean) | undefined;
}

/** Throws if the node cannot be reached. Nothing was sent then. */
export async function openStoreClient<Connection>(
  store: Store<Connection>,
  at: StoreNode,
  time: Pick<RunTime, 'sleep'>,
  signal: AbortSignal,
  object = 'register',
  { keepsConnection = false, isOwnCall }: ClientOptions = {},
): Promise<Client> {
  const functions = callsOf(store)[object] ?? {};
  const watch = object === 'kv' && functions['poll'] === undefined ? functions['watch'] : undefined;
  const stream = watch && new WatchStream(watch, time);
  const calls: typeof functions = { ...functions, ...(stream && { watch: stream.watch, poll: stream.poll }) };
  const connection = await connectOrPause(store, at, time, signal);
  const written = registerKinds(store);
  const signals = new CallSignals();
  let isSpent = false;
  const kept = keepsConnection ? new KeptConnection() : undefined;

  async function outcomeOf(answer: unknown, call: Call): Promise<Outcome> {
    const { f } = call;
    if (isOwnCall?.(f) === true && !isResponse(answer))
      return { type: 'ok', ...(call.value === undefined ? valueOf(answer, f) : wholeReply(answer, f)) };
    const isRegisterDelete = f === 'delete' && object === 'register' && store.delete;
    return isRegisterDelete ? deleteOutcome(answer) : outcomeOfAnswer(answer, call, object);
  }

  async function invoke(call: Call, late: AbortSignal): Promise<StoreOutcome> {
    const does = Object.hasOwn(calls, call.f) ? calls[call.f] : undefined;
    if (does === undefined) return failure(call, 'bad-request', `${store.name} does not support ${call.f}`);
    if (call.f === 'write') written.add(kindOf(call.value));
    try {
      const { f, key = '', value } = call;
      const answer: unknown = await does(connection, { f, key, value }, signals.next(late));
      refuseNoAnswer(answer, f);
      const outcome = await outcomeOf(answer, call);
      if (outcome.type === 'ok' && outcome.value !== undefined)
        refuseOtherKind(outcome.value, object, call.f, written);
      kept?.noteSuccess();
      const node = store.answeredBy?.(connection);
      return node === undefined ? outcome : { ...outcome, node };
    } catch (error) {
      const definite = isDefinite(error, store.definite);
      // A node that rejects a call is evidently up, and without `connect` there is no connection to replace.
      const isRefusal =
        store.connect === undefined ? definite && !isSystemError(error) : kept?.survives(error, definite);
      isSpent = !(error instanceof RefusedError || isRefusal);
      const place = placeOfCall(store, object, call.f);
      const outcome = outcomeOfError(call, error, { gaveUp: late.aborted, definite, place, object });
      if (store.clientsFollowLeader !== true) return outcome;
      if (error instanceof NoError) return { ...outcome, isAnswer: true };
      const { leader } = Object(error) as { readonly leader?: unknown };
      return typeof leader === 'string' ? { ...outcome, leader } : outcome;
    }
  }

  return {
    ...(connection instanceof ClientProcess && { startupMs: startupFromNow(connection) }),
    get isSpent() {
      return isSpent;
    },
    invoke: (call, late) => withHttpStatus(() => invoke(call, late)),
    async close() {
      signals[Symbol.dispose]();
      stream?.[Symbol.dispose]();
      await store.disconnect?.(connection);
    },
  };
}

/** Throws after a pause if the node cannot be reached. */
export async function connectOrPause<Connection>(
  store: Store<Connection>,
  at: StoreNode,
  time: Pick<RunTime, 'sleep'>,
  signal: AbortSignal,
): Promise<Connection> {
  try {
    return await withFreshSignal(signal, (fresh) => openConnection(store, at, fresh));
  } catch (error) {
    await time.sleep(afterFailureMs, signal).catch(() => {});
    throw withoutStack(() => new Error(errorText(error), { cause: error }));
  }
}

function startupFromNow(program: ClientProcess): () => number {
  const before = program.startupMs;
  return () => program.startupMs - before;
}

/**
 * Without `connect`, each call opens its own connection. Probing the port first shows whether the node is listening, since
 * an error from the call itself would not reveal whether anything was sent.
 */
async function openConnection<Connection>(
  store: Store<Connection>,
  at: StoreNode,
  signal: AbortSignal,
): Promise<Connection> {
  if (store.connect !== undefined) return store.connect(at, signal);
  if (!(await acceptsConnections(at, signal, openForMs)))
    throw withoutStack(() => new Error(`nothing is listening on ${at.host}:${at.port}`));
  return at as Connection;
}

async function outcomeOfAnswer(answer: unknown, call: Call, object: string): Promise<Outcome> {
  const { f, value } = call;
  if (object === 'kv') return kvOutcome(call, answer);
  if (f === 'cas') {
    if (answer === true) return { type: 'ok' };
    if (answer === false) return failure(call, 'cas-mismatch');
    throw new ResultError(`cas returned ${describeResult(answer)}; expected true or false`);
  }
  if (value === undefined) return { type: 'ok', ...valueOf(answer, f) };
  return { type: 'ok', ...(await valueOfReply(answer, f)), ...customReply(answer, object, f) };
}

export function isDefinite(error: unknown, table: Store['definite']): boolean {
  return Object(error).definite === true || isListed(error, table);
}

/** Whether one of the adapter's lists of errors matches the error's status, code or message. */
export function isListed(error: unknown, table: Store['definite'] = []): boolean {
  const { code, status } = Object(error) as Record<string, unknown>;
  const names = [code, status].filter((name) => typeof name === 'string' || typeof name === 'number');
  const message = errorText(error);
  return table.some((entry) =>
    entry instanceof RegExp
      ? [...names, message].some((text) => new RegExp(entry).test(String(text)))
      : names.some((name) => String(name) === String(entry)) ||
        (typeof entry === 'string' && message.includes(entry)),
  );
}

/** These calls have no side effects, so one without a result can be recorded as failed. */
const reads = ['read', 'poll'];

/**
 * After an error a write may still have happened: the request may have been sent, or a client library may have retried.
 * Only a definite error rules out an effect.
 */
function outcomeOfError(
  call: Call,
  error: unknown,
  { gaveUp, definite, place, object }: { gaveUp: boolean; definite: boolean; place: string; object: string },
): Outcome {
  const isRead = (object === 'kv' ? kvReads : reads).includes(call.f);
  const message = errorText(error);
  const userError = definite ? undefined : describeUserBug(call.f, error, place);
  if (userError !== undefined) return failedOutcome(call, 'client-mistake', userError, isRead);
  if (gaveUp && !definite) return failure(call, 'gave-up', message);
  const assertion = definite ? undefined : failureOf(error);
  if (assertion !== undefined)
    return failedOutcome(
      call,
      failedAssertionCode,
      `${call.f} failed an assertion: ${failureText(assertion)}`,
      isRead,
    );
  const code = definite ? 'refused' : error instanceof RefusedError ? 'not-acknowledged' : 'store-error';
  return failedOutcome(call, code, message, definite || isRead);
}
