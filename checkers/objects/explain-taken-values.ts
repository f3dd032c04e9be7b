// Explains violations of objects whose values are put in and taken out: queues and stacks.

import type { Operation } from '../history/operation.ts';
import { sameValue } from '../json.ts';
import { callNoun, numbered, valueText } from '../linearizability/explain/describe-operation.ts';
import {
  acted,
  actor,
  callsOf,
  confirmed,
  type Explanation,
  type ExplanationInput,
  isBefore,
  isDone,
  neverPut,
  timeAt,
  when,
} from '../linearizability/explain/explanation.ts';

interface Calls {
  readonly put: string;
  readonly take: string;
  /** For example `enqueued` and `dequeued`. */
  readonly verbs: readonly [put: string, taken: string];
  /** Why a value is due before another, as a clause that follows it. */
  readonly rule: string;
}

const queueCalls: Calls = {
  put: 'enqueue',
  take: 'dequeue',
  verbs: ['enqueued', 'dequeued'],
  rule: 'had been enqueued first',
};
const stackCalls: Calls = { put: 'push', take: 'pop', verbs: ['pushed', 'popped'], rule: 'was on top of it' };

export function explainQueue<State>(input: ExplanationInput<State>): Explanation | undefined {
  return explainTaken(input, queueCalls);
}

export function explainStack<State>(input: ExplanationInput<State>): Explanation | undefined {
  return explainTaken(input, stackCalls);
}

/** Shrinking leaves more operations only if it ran out of time, and comparing them in pairs would take far longer. */
const maxCompared = 100;

function explainTaken<State>(input: ExplanationInput<State>, calls: Calls): Explanation | undefined {
  const twice = takenTwice(input, calls);
  if (twice !== undefined || input.shrunk.operations.length > maxCompared) return twice;
  return wronglyEmpty(input, calls) ?? outOfOrder(input, calls);
}

/** Explains a value that was taken out more often than it had been put in. */
function takenTwice<State>(input: ExplanationInput<State>, calls: Calls): Explanation | undefined {
  const { model, all, shrunk } = input;
  const { culprit } = shrunk;
  const value = culprit.result?.value;
  const wasEmpty = model.describe(model.init()) === '[]';
  if (culprit.call.f !== calls.take || value === undefined || !wasEmpty) return undefined;
  const puts = callsOf(input, calls.put, value, culprit);
  if (puts.length === 0) return neverPut(input, culprit, { value, verb: calls.verbs[0], call: calls.put });
  const takes = all.filter(
    ({ call, result, completedAt }) =>
      call.f === calls.take && sameValue(result?.value, value) && completedAt < culprit.completedAt,
  );
  const first = takes.find((take) => isBefore(take, culprit)) ?? takes[0];
  if (first === undefined || takes.length < puts.length) return undefined;
  const often = puts.length === 1 ? 'once' : `${puts.length} times`;
  return {
    shape: 'taken-twice',
    title: puts.length === 1 ? `value ${calls.verbs[1]} twice` : `value ${calls.verbs[1]} too often`,
    happened: `${acted(culprit)}, which ${actor(first)} had ${calls.verbs[1]}${when(input.history, first, culprit)}, though it had been ${calls.verbs[0]} only ${often}`,
    because: [
      `only ${numbered(puts)} could have ${calls.verbs[0]} ${valueText(value)} by then, and each ${calls.take} removes one copy`,
    ],
  };
}

/** Explains a value that was never taken out, though nothing was left at the end. */
function neverTaken<State>(
  input: ExplanationInput<State>,
  put: Operation,
  calls: Calls,
): Explanation | undefined {
  const { all } = input;
  const empty = all.findLast(
    (one) => one.call.f === calls.take && isDone(one) && one.result?.value === undefined,
  );
  if (empty === undefined || !isBefore(put, empty) || all.some((take) => mayTake(take, put, calls)))
    return undefined;
  return {
    shape: 'lost-element',
    title: 'lost value',
    lost: put,
    happened: `${acted(empty)} and missed ${confirmed(input, put, empty)}`,
    because: [`no ${calls.take} ever returned ${valueText(put.call.value)}`],
  };
}

function wronglyEmpty<State>(input: ExplanationInput<State>, calls: Calls): Explanation | undefined {
  const { all, shrunk } = input;
  const empty = [shrunk.culprit, ...shrunk.operations].find(
    (one) => one.call.f === calls.take && isDone(one) && one.result?.value === undefined,
  );
  const lost = shrunk.operations.find(
    (put) =>
      empty !== undefined &&
      put.call.f === calls.put &&
      isBefore(put, empty) &&
      callsOf(input, calls.put, put.call.value, shrunk.culprit).length === 1 &&
      !all.some((take) => mayTake(take, put, calls) && take.invokedAt < empty.completedAt),
  );
  if (empty === undefined || lost === undefined) return undefined;
  const isGone = !all.some((take) => mayTake(take, lost, calls));
  return {
    shape: 'wrongly-empty',
    title: isGone ? 'lost value' : 'missed value',
    ...(isGone && { lost }),
    happened: `${acted(empty)} and missed ${confirmed(input, lost, empty)}`,
    because: [
      `no ${calls.take} that may have taken ${valueText(lost.call.value)} had begun by ${timeAt(input, empty.completedAt)}`,
    ],
  };
}

function mayTake({ call, result }: Operation, put: Operation, { take }: Calls): boolean {
  return call.f === take && (result === undefined || sameValue(result.value ?? null, put.call.value ?? null));
}

/** Explains two values that were each put in once, one after the other, and taken out in the wrong order. */
function outOfOrder<State>(input: ExplanationInput<State>, calls: Calls): Explanation | undefined {
  const { all, shrunk } = input;
  const end = shrunk.culprit.completedAt;
  const puts = shrunk.operations.filter(
    (put) =>
      put.call.f === calls.put &&
      isDone(put) &&
      callsOf(input, calls.put, put.call.value, shrunk.culprit).length === 1,
  );
  const takeOf = (put: Operation): Operation | undefined =>
    all.find((take) => isDone(take) && mayTake(take, put, calls) && take.completedAt <= end);
  const hasUnknown = all.some(
    ({ call, invokedAt, completedAt }) => call.f === calls.take && invokedAt < end && completedAt > end,
  );
  for (const first of puts) {
    for (const second of puts.filter((one) => isBefore(first, one))) {
      const [due, other] = calls === queueCalls ? [first, second] : [second, first];
      const [right, wrong] = [takeOf(due), takeOf(other)];
      if (wrong === undefined || (due === second && !isBefore(due, wrong))) continue;
      if (right === undefined ? hasUnknown : !isBefore(wrong, right)) continue;
      const lost = right === undefined ? neverTaken(input, due, calls) : undefined;
      if (lost !== undefined) return lost;
      const value = valueText(due.call.value);
      return {
        shape: 'out-of-order',
        title: 'out of order',
        happened: `${acted(wrong)} before ${value}, though ${value} ${calls.rule}`,
        because: [`${callNoun(first)} comes before ${callNoun(second)}, so ${value} had to be removed first`],
      };
    }
  }
  return undefined;
}
