// Input and output of explanations, and the phrases and comparisons that the explanations of all objects share.

import type { ViolationShape } from '../../counterexample.ts';
import { maxOf, minOf } from '../../extremes.ts';
import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import { type Json, sameValue } from '../../json.ts';
import type { Model } from '../../model.ts';
import { operationRef } from '../../operation-reference.ts';
import { durationText } from '../../time-text.ts';
import { sourcesOf } from '../shrink/direct-contradiction.ts';
import type { Shrunk } from '../shrink/shrink.ts';
import { callNoun, did, noun, seconds, valueText } from './describe-operation.ts';
import { lookalike, typedNoun } from './lookalike.ts';

export interface ExplanationInput<State> {
  /** The whole history, because only it contains failed operations and times. */
  readonly history: History;
  readonly model: Model<State>;
  readonly key: string | undefined;
  readonly all: readonly Operation[];
  readonly shrunk: Shrunk;
}

type WithHistory = Pick<ExplanationInput<unknown>, 'history'>;

export interface Explanation {
  readonly shape: ViolationShape;
  readonly title: string;
  /** What happened, without operation ids. Follows the title and the key. */
  readonly happened: string;
  /** @internal The write that is lost, where the shape and the proof do not tell. */
  readonly lost?: Operation;
  /** Why that is impossible, one clause each, in addition to the order that real time forces. */
  readonly because: readonly string[];
  /** Observations in addition to the operations of the counterexample. */
  readonly observed?: readonly string[];
  /** The failed operation that took effect. It is shown, but is not part of the counterexample. */
  readonly failed?: Operation;
  /** Operations that the text does not name, but on which the title depends. */
  readonly context?: readonly Operation[];
  readonly mayBeLost?: boolean;
}

/** The node if it is known, otherwise the process. */
export function actor({ node, process }: Pick<Operation, 'node' | 'process'>): string {
  return node ?? `process ${process}`;
}

/** `n1 read 1`. */
export function acted(operation: Operation): string {
  return `${actor(operation)} ${did(operation)}`;
}

/** `the write of 2 that n2 had acknowledged 4 ms earlier`: from the completion of `first` to the invocation of `second`. */
export function confirmed({ history }: WithHistory, first: Operation, second: Operation): string {
  // Without a node the subject is the client process, which completes an operation but does not acknowledge it.
  const verb = first.node === undefined ? 'completed' : 'acknowledged';
  const by = actor(first) === actor(second) ? 'it' : actor(first);
  return `${callNoun(first)} that ${by} had ${verb}${earlier(history, first, second)}`;
}

/** ` 4 ms earlier`, or ` earlier` if the history has no times. */
export function earlier(history: History, first: Operation, second: Operation): string {
  const [from, to] = [first.completedAt, second.invokedAt];
  const ns = history.time(to) - history.time(from);
  // Recordings without times get one event per millisecond.
  const hasClock = [from, to].some((position) => history.time(position) !== position * 1e6);
  return hasClock && ns > 0 ? ` ${durationText(ns)} earlier` : ' earlier';
}

/** ` 4 ms earlier`, or ` at the same time` if the two overlap. */
export function when(history: History, first: Operation, second: Operation): string {
  return isBefore(first, second) ? earlier(history, first, second) : ' at the same time';
}

export function timeAt({ history }: WithHistory, position: number): string {
  return seconds(history.time(position));
}

export function isBefore(a: Operation, b: Operation): boolean {
  return a.completedAt < b.invokedAt;
}

export function isDone({ result }: Operation): boolean {
  return result !== undefined && result.mismatch !== true;
}

/** Names one operation that returned a value which `missedBy` lacks, preferably one that began after `missedBy` had completed. */
export function describeWitness(
  value: Json | undefined,
  missedBy: Operation,
  witnesses: readonly Operation[],
): string | undefined {
  const later = witnesses.find((one) => isBefore(missedBy, one));
  if (later !== undefined)
    return `${valueText(value)} was not lost: ${operationRef(later.id)} returned it later`;
  const concurrent = witnesses.find((one) => !isBefore(one, missedBy));
  return concurrent && `${operationRef(concurrent.id)} returned ${valueText(value)} at the same time`;
}

export function includes(values: readonly Json[], value: Json | undefined): boolean {
  return value !== undefined && values.some((one) => sameValue(one, value));
}

/** Calls of `f` with this value that may have taken effect before `by` completed. */
export function callsOf<State>(
  { all }: Pick<ExplanationInput<State>, 'all'>,
  f: string,
  value: Json | undefined,
  by: Operation,
): Operation[] {
  return all.filter((one) => mayPrecede(one, f, by) && sameValue(one.call.value, value));
}

/** Whether the operation is a call of `f` with a value that may have taken effect before `by` completed. */
export function mayPrecede({ call, result, invokedAt }: Operation, f: string, by: Operation): boolean {
  const mayHaveEffect = result?.mismatch !== true && result?.value !== false;
  return call.f === f && call.value !== undefined && mayHaveEffect && invokedAt < by.completedAt;
}

/**
 * Explains a result with a value that no earlier operation could have produced. `verb` is `written` or `added`; `at`
 * is appended to the value.
 */
export function neverPut<State>(
  input: ExplanationInput<State>,
  seen: Operation,
  { value, verb, call, at = '' }: { value: Json; verb: string; call: string; at?: string },
): Explanation {
  const fromFailed = failedTookEffect(
    input,
    seen,
    (failed) => failed.call.f === call && sameValue(failed.call.value, value),
  );
  if (fromFailed !== undefined) return fromFailed;
  const text = `${valueText(value)}${at}`;
  const alike = lookalike(input.all, value);
  const later =
    sourcesOf(input.model, input.all, seen).length > 0 ||
    input.all.some((other) => other.call.f === call && sameValue(other.call.value, value));
  const missing = later ? `${text} was ${verb} only later` : `${text} was never ${verb}`;
  const instead = alike && `${typedNoun(alike)} was ${verb}, not ${typedNoun(value)}`;
  return {
    shape: 'never-written',
    title: `value never ${verb}`,
    happened: `${acted(seen)}, but ${instead ?? missing}`,
    because: [
      `no ${call} of ${text} had begun by ${timeAt(input, seen.completedAt)}, not even one whose outcome is unknown`,
    ],
  };
}

/** Explains a result as the effect of a failed operation; undefined if no failed operation fits. */
export function failedTookEffect<State>(
  { history, model, key }: ExplanationInput<State>,
  seen: Operation,
  matches: (failed: Operation) => boolean,
): Explanation | undefined {
  for (let id = 0; id < seen.completedAt; id++) {
    const end = history.partner(id);
    if (end < id || history.type(end) !== 'fail' || history.isNemesis(id)) continue;
    if (model.keyed && history.key(id) !== key) continue;
    const operation = failedOperation(history, id);
    if (!matches(operation)) continue;
    const error = history.error(end)?.code;
    const reason = error === undefined ? '' : ` (${error})`;
    return {
      shape: 'failed-took-effect',
      title: 'failed operation took effect',
      happened: `${acted(seen)}, though ${callNoun(operation)} by ${actor(operation)} had failed${reason}`,
      observed: [
        `${seconds(history.time(id))} to ${seconds(history.time(end))}: ${noun(operation)} by process ${operation.process} failed${reason}`,
      ],
      because: ['a failed operation must have no effect, and no other operation explains this result'],
      failed: operation,
    };
  }
  return undefined;
}

export function failedOperation(history: History, invocation: number): Operation {
  const { f, key, value, process, node } = history.op(invocation);
  return {
    id: invocation,
    process: process as number,
    ...(node === undefined ? {} : { node }),
    call: { f, ...(key === undefined ? {} : { key }), ...(value === undefined ? {} : { value }) },
    invokedAt: invocation,
    completedAt: history.partner(invocation),
  };
}

export function spanOf(history: History, operations: readonly Operation[]): { from: number; to: number } {
  const times = operations
    .flatMap(({ invokedAt, completedAt }) => [invokedAt, completedAt])
    .filter((position) => Number.isFinite(position) && position >= 0)
    .map((position) => history.time(position));
  return { from: minOf(times), to: maxOf(times) };
}
