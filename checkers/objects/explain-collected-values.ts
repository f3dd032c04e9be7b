// Explains violations of objects whose reads return all values that were put in: sets and lists.

import type { Operation } from '../history/operation.ts';
import { type Json, sameValue } from '../json.ts';
import { noun, numbered, valueText } from '../linearizability/explain/describe-operation.ts';
import {
  acted,
  actor,
  callsOf,
  confirmed,
  describeWitness,
  type Explanation,
  type ExplanationInput,
  earlier,
  includes,
  isBefore,
  isDone,
  mayPrecede,
  neverPut,
  timeAt,
} from '../linearizability/explain/explanation.ts';
import { operationRef } from '../operation-reference.ts';
import { registerKey } from './register/register-model.ts';
import { elementsRead } from './set/elements-read.ts';

interface Calls {
  readonly put: string;
  readonly verb: string;
  readonly lost: 'lost-element' | 'lost-append';
  /** Why a value that was put in is still there. `by`: a time. */
  readonly stays: (value: string, by: string) => string;
}

const setCalls: Calls = {
  put: 'add',
  verb: 'added',
  lost: 'lost-element',
  stays: (value, by) => `no remove of ${value} had begun by ${by}, so it was still there`,
};
const listCalls: Calls = {
  put: 'append',
  verb: 'appended',
  lost: 'lost-append',
  stays: () => 'an appended value stays in the list',
};

/** The patterns compare pairs of observations, and shrinking may have left thousands. */
const MAX_OBSERVATIONS = 12;

function withLastObservations<State>(input: ExplanationInput<State>): ExplanationInput<State> {
  const { operations, culprit } = input.shrunk;
  const early = new Set(operations.filter(isObservation).slice(0, -MAX_OBSERVATIONS));
  const kept = operations.filter((one) => one.id === culprit.id || !early.has(one));
  return { ...input, shrunk: { ...input.shrunk, operations: kept } };
}

function isObservation({ call }: Operation): boolean {
  return call.f === 'read' || call.f === 'contains';
}

export function explainSet<State>(whole: ExplanationInput<State>): Explanation | undefined {
  const input = withLastObservations(whole);
  const missing = (one: Operation, other: Operation): Json | undefined =>
    missedValue(input, one, other, input.shrunk.culprit);
  return (
    repeated(input) ??
    neverOrLost(input, setCalls) ??
    cameBack(input) ??
    readsDisagree(input, (one, other) => {
      const [first, second] = [missing(one, other), missing(other, one)];
      if (first === undefined || second === undefined) return undefined;
      return `one has ${valueText(first)} without ${valueText(second)}, the other ${valueText(second)} without ${valueText(first)}`;
    }) ??
    vanished(input, setCalls)
  );
}

export function explainList<State>(whole: ExplanationInput<State>): Explanation | undefined {
  const input = withLastObservations(whole);
  return (
    appendedTwice(input) ??
    readsDisagree(input, (one, other) => {
      const [left, right] = [seenBy(one), seenBy(other)];
      const isBeginning = left.every((value, at) => at >= right.length || sameValue(value, right[at]));
      return isBeginning ? undefined : 'neither list is a prefix of the other';
    }) ??
    neverOrLost(input, listCalls) ??
    vanished(input, listCalls) ??
    outOfOrder(input)
  );
}

/** The values that the operation found. */
function seenBy({ call, result }: Operation): readonly Json[] {
  if (call.f === 'read') return elementsRead(result?.value) ?? [];
  return call.f === 'contains' && call.value !== undefined && result?.value === true ? [call.value] : [];
}

function keysOf(values: readonly Json[]): ReadonlySet<string | number> {
  return new Set(values.map(registerKey));
}

/** The values of the calls of `f` that may have taken effect before `by` completed, once for each call. */
function valuesCalled<State>(input: ExplanationInput<State>, f: string, by: Operation): Json[] {
  return input.all.filter((one) => mayPrecede(one, f, by)).map(({ call }) => call.value as Json);
}

/** A value that `seer` found and `misser` did not, and that no remove had begun to take out when `by` completed. */
function missedValue<State>(
  input: ExplanationInput<State>,
  seer: Operation,
  misser: Operation,
  by: Operation,
): Json | undefined {
  const explained = keysOf([...seenBy(misser), ...valuesCalled(input, 'remove', by)]);
  return seenBy(seer).find((value) => !explained.has(registerKey(value)));
}

function countsOf(values: readonly Json[]): (value: Json) => number {
  const groups = Map.groupBy(values, registerKey);
  return (value) => groups.get(registerKey(value))?.length ?? 0;
}

function readsOf<State>({ shrunk }: ExplanationInput<State>): Operation[] {
  return shrunk.operations.filter((one) => one.call.f === 'read' && isDone(one));
}

function neverOrLost<State>(input: ExplanationInput<State>, calls: Calls): Explanation | undefined {
  const { model, shrunk } = input;
  const { operations, culprit } = shrunk;
  const isNew = ['[]', '{}'].includes(model.describe(model.init()));
  const observations = [culprit, ...operations.filter(({ id }) => id !== culprit.id)].filter(
    (by) => isObservation(by) && isDone(by) && by.completedAt <= culprit.completedAt,
  );
  for (const by of observations) {
    const put = keysOf(valuesCalled(input, calls.put, by));
    const value = seenBy(by).find((one) => !put.has(registerKey(one)));
    if (isNew && value !== undefined)
      return neverPut(input, by, { value, verb: calls.verb, call: calls.put });
  }
  for (const by of observations) {
    const seen = keysOf(seenBy(by));
    const lost = operations.find(
      (put) =>
        put.call.f === calls.put &&
        isDone(put) &&
        isBefore(put, by) &&
        !seen.has(registerKey(put.call.value)) &&
        (by.call.f === 'read' || sameValue(by.call.value, put.call.value)) &&
        callsOf(input, 'remove', put.call.value, by).length === 0,
    );
    if (lost === undefined) continue;
    const { because, ...fate } = fateOf(input, lost.call.value, by, calls);
    return {
      ...fate,
      happened: `${acted(by)} and missed ${confirmed(input, lost, by)}`,
      because: [calls.stays(valueText(lost.call.value), timeAt(input, by.completedAt)), ...because],
    };
  }
  return undefined;
}

/** A value that is missing in one read is late, and not lost, if a later one has it. */
function fateOf<State>(
  { all }: ExplanationInput<State>,
  value: Json | undefined,
  missedBy: Operation,
  { lost }: Calls,
): Pick<Explanation, 'shape' | 'title' | 'because'> {
  const witnesses = all.filter((one) => isDone(one) && includes(seenBy(one), value));
  const witness = describeWitness(value, missedBy, witnesses);
  if (witness === undefined) return { shape: lost, title: lost.replace('-', ' '), because: [] };
  return { shape: 'stale-read', title: 'stale read', because: [witness] };
}

/** Explains a value that an earlier read had, and that was not removed. */
function vanished<State>(input: ExplanationInput<State>, calls: Calls): Explanation | undefined {
  const reads = readsOf(input);
  for (const missedBy of reads) {
    for (const known of reads.filter((one) => isBefore(one, missedBy))) {
      const value = missedValue(input, known, missedBy, missedBy);
      if (value === undefined) continue;
      const { because, ...fate } = fateOf(input, value, missedBy, calls);
      return {
        ...fate,
        happened: `${acted(missedBy)} and missed ${valueText(value)}, which ${actor(known)} had read${earlier(input.history, known, missedBy)}`,
        because: [calls.stays(valueText(value), timeAt(input, missedBy.completedAt)), ...because],
      };
    }
  }
  return undefined;
}

function repeated<State>(input: ExplanationInput<State>): Explanation | undefined {
  for (const read of readsOf(input)) {
    const timesRead = countsOf(seenBy(read));
    const value = seenBy(read).find((one) => timesRead(one) > 1);
    if (value === undefined) continue;
    return {
      shape: 'appended-twice',
      title: 'duplicated element',
      happened: `${acted(read)}, in which ${valueText(value)} appears more than once`,
      because: ['a set contains each element only once'],
    };
  }
  return undefined;
}

/** Explains an element that was observed after its removal. */
function cameBack<State>(input: ExplanationInput<State>): Explanation | undefined {
  const { operations } = input.shrunk;
  const observations = operations.filter(isObservation);
  for (const removal of operations.filter(
    ({ call, result }) => call.f === 'remove' && result !== undefined,
  )) {
    const { value } = removal.call;
    const by = observations.find((one) => isBefore(removal, one) && includes(seenBy(one), value));
    if (by === undefined || callsOf(input, 'add', value, by).some((put) => !isBefore(put, removal))) continue;
    return {
      shape: 'resurrected-element',
      title: 'removed element came back',
      happened: `${acted(by)}, though${earlier(input.history, removal, by)} ${actor(removal)} had removed ${valueText(value)}`,
      because: [
        `no add of ${valueText(value)} could have taken effect between ${noun(removal)} and ${operationRef(by.id)}`,
      ],
    };
  }
  return undefined;
}

/** Explains two reads that each contain something that the other one lacks. `why` describes the contradiction. */
function readsDisagree<State>(
  input: ExplanationInput<State>,
  why: (one: Operation, other: Operation) => string | undefined,
): Explanation | undefined {
  const reads = readsOf(input);
  for (const [i, one] of reads.entries()) {
    for (const other of reads.slice(i + 1)) {
      const reason = why(one, other);
      if (reason === undefined) continue;
      return {
        shape: 'reads-disagree',
        title: 'reads contradict each other',
        happened: `${acted(one)} and ${acted(other)}, but ${reason}`,
        because: [`${noun(one)} and ${noun(other)} would each have to come before the other`],
      };
    }
  }
  return undefined;
}

/** Explains a value that is in the list more often than appends of it had begun. */
function appendedTwice<State>(input: ExplanationInput<State>): Explanation | undefined {
  const { model } = input;
  if (model.describe(model.init()) !== '[]') return undefined;
  for (const read of readsOf(input)) {
    const timesRead = countsOf(seenBy(read));
    const timesAppended = countsOf(valuesCalled(input, 'append', read));
    for (const value of seenBy(read)) {
      const times = timesRead(value);
      if (timesAppended(value) === 0 || timesAppended(value) >= times) continue;
      const appends = callsOf(input, 'append', value, read);
      const often = (count: number): string => ['', 'once', 'twice'][count] ?? `${count} times`;
      return {
        shape: 'appended-twice',
        title: 'append took effect twice',
        happened: `${acted(read)} with ${valueText(value)} in it ${often(times)}, though it had been appended only ${often(appends.length)}`,
        because: [`an append adds its value to the list once, and only ${numbered(appends)} had begun`],
      };
    }
  }
  return undefined;
}

/** Explains a list that has a value behind one that was appended after it. */
function outOfOrder<State>(input: ExplanationInput<State>): Explanation | undefined {
  const appends = input.shrunk.operations.filter((one) => one.call.f === 'append' && isDone(one));
  for (const read of readsOf(input)) {
    const places = new Map<string | number, number>();
    for (const [place, value] of seenBy(read).entries()) places.getOrInsert(registerKey(value), place);
    const placeOf = ({ call }: Operation): number => places.get(registerKey(call.value)) ?? -1;
    for (const first of appends) {
      const second = appends.find(
        (one) => isBefore(first, one) && placeOf(one) !== -1 && placeOf(one) < placeOf(first),
      );
      if (second === undefined) continue;
      const [one, other] = [first, second].map(({ call }) => valueText(call.value));
      return {
        shape: 'out-of-order',
        title: 'out of order',
        happened: `${acted(read)} with ${other} before ${one}, though ${one} had been appended first`,
        because: [`${noun(first)} had completed before ${noun(second)} began`],
      };
    }
  }
  return undefined;
}
