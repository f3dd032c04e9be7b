// Decides how a call is recorded: as ok, fail or info. Everything uncertain is `info`, except for pure reads, which have no
// effect and are recorded as `fail`.

import { testBugCode } from '../../../checkers/actions/steps.ts';
import { errorMessage } from '../../../checkers/error-message.ts';
import { addedField, earlyTimeoutMark } from '../../../checkers/history/added-calls.ts';
import {
  type Call,
  httpStatusField,
  type Op,
  type OpError,
  type Outcome,
} from '../../../checkers/history/operation.ts';
import { isJsonObject, type Json, sameValue } from '../../../checkers/json.ts';
import { httpStatusBehind } from '../../core/http-responses.ts';
import { passedOnField } from '../../facts/refusals.ts';
import { isJson, shown } from '../../generator/validate.ts';
import type { Workload } from '../../generator/workload.ts';
import type { FaultOutcome } from '../../nemesis/nemesis.ts';
import type { AttemptEnd } from './attempt.ts';
import type { CallEnd } from './client-worker.ts';

/** A client returned something that is not an outcome. This is a bug in the client, so none of its answers can be trusted. */
class MalformedOutcomeError extends Error {
  override name = 'MalformedOutcomeError';
}

/** The fields of an op that describe its outcome. */
export type Completion = Pick<Op, 'type' | 'value' | 'error' | 'found' | 'ext' | 'node'>;

export interface RecordedCall {
  readonly completion: Completion;
  /** The client may still have a pending request, so it must not be reused. */
  readonly clientIsSpent: boolean;
  /** An error of the harness or the client's code, which ends the run. */
  readonly problem?: Error;
}

/** A pure call has no effect, so an unknown outcome can be recorded as a failure. */
const isPure = ({ f }: Call): boolean => f === 'read';

/** How a workload treats the replies to its calls. */
export interface ReplyRules {
  /** Functions whose completions record the client's result, even though the call has its own value. */
  readonly answers?: readonly string[];
  /** The result of such a function is recorded even if it equals the call's value. */
  readonly isOwnCall?: (f: string) => boolean;
  readonly findReplyMismatch?: Workload['findReplyMismatch'] | undefined;
}

export function completionOf(call: Call, end: CallEnd, rules: ReplyRules = {}): RecordedCall {
  if (end.kind === 'returned') return ofOutcome(call, rules, end.outcome);
  if (end.kind === 'no-client') {
    const error = { code: 'no-client', message: end.reason };
    return { completion: failed(call, error), clientIsSpent: false };
  }
  const completion =
    end.kind === 'timeout'
      ? timedOut(call, end)
      : unknown(call, { code: 'exception', message: errorMessage(end.error) });
  return { completion, clientIsSpent: true };
}

function timedOut(
  call: Call,
  { nodes = [], isEarly }: CallEnd & { kind: 'timeout' },
): RecordedCall['completion'] {
  const node = nodes.at(-1);
  const ext = {
    ...(isEarly === true && { [addedField]: earlyTimeoutMark }),
    ...(nodes.length > 1 && { [passedOnField]: nodes.slice(0, -1) }),
  };
  return {
    ...unknown(call, { code: 'timeout' }),
    ...(node !== undefined && { node }),
    ...(Object.keys(ext).length > 0 && { ext }),
  };
}

function ofOutcome(call: Call, rules: ReplyRules, given: unknown): RecordedCall {
  const wrong = findError(given);
  if (wrong !== undefined) {
    const message = `the client's outcome ${wrong}: call ${shown(call)} returned ${shown(given)}`;
    return malformed(call, wrong, message);
  }
  const outcome = given as Outcome;
  const mismatch = outcome.type === 'ok' ? rules.findReplyMismatch?.(call, outcome.value) : undefined;
  if (mismatch !== undefined) {
    const request = `${call.f} ${shown(call.value)}`;
    return malformed(
      call,
      mismatch,
      `the adapter's reply does not match the request ${request}: ${mismatch}`,
    );
  }
  const clientIsSpent = outcome.type === 'info';
  const completion = withStatus(completed(call, rules, outcome), outcome);
  return {
    completion: outcome.node === undefined ? completion : { ...completion, node: outcome.node },
    clientIsSpent,
    ...(completion.error?.code === testBugCode && { problem: new Error(completion.error.message) }),
  };
}

function withStatus(completion: Completion, outcome: Outcome): Completion {
  const httpStatus = httpStatusBehind(outcome);
  if (httpStatus === undefined) return completion;
  return { ...completion, ext: { ...completion.ext, [httpStatusField]: httpStatus } };
}

function malformed(call: Call, reason: string, message: string): RecordedCall {
  const error = { code: 'malformed-outcome', message: reason };
  const problem = new MalformedOutcomeError(message);
  return { completion: { type: 'info', ...valueOf(call), error }, clientIsSpent: true, problem };
}

function completed(call: Call, rules: ReplyRules, outcome: Outcome): Completion {
  if (outcome.type === 'ok') return succeeded(call, rules, outcome);
  if (outcome.type === 'info') return unknown(call, outcome.error);
  const found = outcome.found === undefined ? {} : { found: outcome.found };
  // A client that follows the leader lists the nodes that it tried in vain.
  const { refusedBy, refusals } = outcome as { readonly refusedBy?: unknown; readonly refusals?: Json };
  const reasons = isJsonObject(refusals) && { refusals };
  const ext = Array.isArray(refusedBy) ? { ext: { refusedBy: refusedBy.map(String), ...reasons } } : {};
  return { ...failed(call, outcome.error), ...found, ...ext };
}

/**
 * Chooses the completion's value. A read records the value that the client saw. A call with its own value (write, cas, add)
 * keeps it, and the store's result goes in `ext` unless the workload checks it. Other calls, such as dequeue, record their
 * result. A txn records its micro-operations with the values read.
 */
function succeeded(
  call: Call,
  { answers, isOwnCall }: ReplyRules,
  { value: returned }: { value?: Json },
): Completion {
  const { f, value } = call;
  const hasAnswer = isPure(call) || answers?.includes(f) === true;
  const isAnswer = hasAnswer || value === undefined || (f === 'txn' && returned !== undefined);
  if (isAnswer) return { type: 'ok', ...(returned !== undefined && { value: returned }) };
  const isEcho = sameValue(returned, value) && isOwnCall?.(f) !== true;
  if (returned === undefined || isEcho) return { type: 'ok', value };
  return { type: 'ok', value, ext: { returned } };
}

function failed(call: Call, error: OpError): Completion {
  return { type: 'fail', ...valueOf(call), error };
}

function unknown(call: Call, error: OpError | undefined): Completion {
  if (isPure(call)) return failed(call, error ?? { code: 'unknown' });
  return { type: 'info', ...valueOf(call), ...(error && { error }) };
}

/** The value of a call without a reply. A pure read's value is unknown, so its argument is not repeated. */
function valueOf(call: Call): { readonly value?: Json } {
  return isPure(call) || call.value === undefined ? {} : { value: call.value };
}

function findError(outcome: unknown): string | undefined {
  if (typeof outcome !== 'object' || outcome === null) return 'is not an object';
  const { type, value, error, found, node } = outcome as Record<string, unknown>;
  if (type !== 'ok' && type !== 'fail' && type !== 'info') return `has the unknown type ${shown(type)}`;
  if (value !== undefined && !isJson(value)) return 'has a value that is not JSON';
  if (node !== undefined && typeof node !== 'string') return 'has a node that is not a string';
  if (type === 'fail' && error === undefined) return 'is a failure without an error';
  if (error !== undefined && !isOpError(error)) return 'has an error without a code';
  if (found !== undefined && !isFound(found)) return 'has a "found" that is not an object with a value';
  return undefined;
}

function isOpError(error: unknown): boolean {
  return typeof error === 'object' && error !== null && 'code' in error && typeof error.code === 'string';
}

function isFound(found: unknown): boolean {
  if (typeof found !== 'object' || found === null) return false;
  return !('value' in found) || found.value === undefined || isJson(found.value);
}

/** The nemesis's op completes as `info`, with the outcome of the fault as its value. */
export function faultCompletion(end: AttemptEnd<FaultOutcome>): Completion {
  return { type: 'info', value: asJson(faultOutcome(end)) };
}

/** The run ended while the fault was being injected. All faults are healed next, so this is not a harness failure. */
export const faultCutShort: Completion = {
  type: 'info',
  value: {
    status: 'skipped',
    reason: 'the run ended while the fault was being injected',
    evidence: { unfinished: true },
  },
};

function faultOutcome(end: AttemptEnd<FaultOutcome>): FaultOutcome {
  if (end.kind === 'timeout') return { status: 'failed', reason: 'timeout', evidence: {} };
  if (end.kind === 'threw') return { status: 'failed', reason: errorMessage(end.error), evidence: {} };
  if (isFaultOutcome(end.value)) return end.value;
  return { status: 'failed', reason: `the nemesis returned ${shown(end.value)}`, evidence: {} };
}

function isFaultOutcome(value: unknown): boolean {
  return typeof value === 'object' && value !== null && 'status' in value && isJson(value);
}

function asJson(outcome: FaultOutcome): Json {
  const { status, reason, evidence } = outcome;
  return { status, ...(reason === undefined ? {} : { reason }), evidence };
}
