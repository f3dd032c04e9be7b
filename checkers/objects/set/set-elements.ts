// Tracks each set element across all reads: whether it persisted, and how long it took to appear in every read.

import { countWrites } from '../../evidence/count-writes.ts';
import { objectCalls } from '../../evidence/object-calls.ts';
import { timedOutFinalPhase } from '../../faults/final-timeout.ts';
import { countSharedFaults } from '../../faults/shared-faults.ts';
import type { Operation } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { valueText } from '../../linearizability/explain/describe-operation.ts';
import {
  acted,
  actor,
  confirmed,
  describeWitness,
  earlier,
} from '../../linearizability/explain/explanation.ts';
import {
  type Anomalies,
  type Anomaly,
  type ObjectAnalysis,
  type ObjectOperations,
  refusedCall,
} from '../object-checker.ts';
import { registerKey } from '../register/register-model.ts';
import { allowedCalls } from '../unsupported-input.ts';
import { ElementMap } from './element-map.ts';
import { elementsRead, listAnswer } from './elements-read.ts';

export const setElements: ObjectAnalysis = {
  name: 'set',
  kinds: ['lost', 'unexpected', 'duplicated', 'stale'],
  counts: ['elements', 'stable', 'unread', 'unpropagated'],
  promise: 'every added element appears in all later reads',
  refuses: allowedCalls(
    'set',
    { add: 'a value', remove: 'a value', contains: 'a value', read: undefined },
    undefined,
    { read: listAnswer },
  ),
  countWrites: (history) => countWrites(history, objectCalls.set),
  analyse(object, found) {
    const latencies = followElements(object, found);
    if (typeof latencies === 'string') return latencies;
    found.untilVisible = [...latencies.values()];
    return undefined;
  },
};

interface Element {
  readonly value: Json;
  /** The first add, if there is one that may have taken effect. */
  readonly add: Operation | undefined;
  /** The first operation whose completion proved that the element is in the set. */
  known: Operation | undefined;
  /** The reads that returned it, as numbers in order of invocation. */
  readonly seenIn: number[];
  /** Each element is counted once, however many reads show its fault. */
  isUnexpected: boolean;
  isDuplicated: boolean;
}

/**
 * Returns the nanoseconds until every read had an element, by its {@link registerKey}, or why nothing could be checked. Elements that
 * the last read lacks have no latency, and are counted as `unpropagated`.
 */
export function followElements(object: ObjectOperations, found: Anomalies): Map<unknown, number> | string {
  const { operations } = object;
  const elements = new ElementMap<Element>();
  const elementOf = (value: Json, add?: Operation): Element =>
    elements.get(value) ??
    elements.add(value, {
      value,
      add,
      known: undefined,
      seenIn: [],
      isUnexpected: false,
      isDuplicated: false,
    });
  const reads: Operation[] = [];
  for (const operation of operations) {
    const { call, result } = operation;
    if (call.f === 'remove')
      return 'the history removes elements; check it with --model set in place of --workload, or with --consistency read-after-write';
    if (call.f === 'read' && result !== undefined) reads.push(operation);
    if (call.f !== 'add' || call.value === undefined) continue;
    const element = elementOf(call.value, operation);
    if (operation.completedAt < (element.known?.completedAt ?? Infinity)) element.known = operation;
  }

  found.count('elements', elements.values.length);
  reads.forEach((read, number) => {
    const values = elementsRead(read.result?.value) ?? [];
    for (let i = 0; i < values.length; i++) {
      const value = values[i] as Json;
      const element = elementOf(value);
      if (!element.isUnexpected && (element.add?.invokedAt ?? Infinity) > read.completedAt) {
        found.find('unexpected', () => unexpected(object, read, value));
        element.isUnexpected = true;
      }
      if (element.seenIn.at(-1) === number) {
        if (!element.isDuplicated) found.find('duplicated', () => duplicated(element, read));
        element.isDuplicated = true;
        continue;
      }
      element.seenIn.push(number);
      if (element.known === undefined || element.known.completedAt > read.completedAt) element.known = read;
    }
  });
  return classifyElements(object, elements.values, reads, found);
}

/** Returns the latencies. */
function classifyElements(
  object: ObjectOperations,
  elements: readonly Element[],
  reads: readonly Operation[],
  found: Anomalies,
): Map<unknown, number> {
  const { history } = object;
  const finalIndex = timedOutFinalPhase(history) ?? Infinity;
  const latencies = new Map<unknown, number>();
  for (const element of elements) {
    const { known, seenIn } = element;
    const id = registerKey(element.value);
    if (known === undefined) {
      found.count('unread');
      continue;
    }
    const missedBy = reads[lastMissing(seenIn, reads.length)];
    if (missedBy === undefined || missedBy.invokedAt < known.completedAt) {
      found.count(seenIn.length === 0 ? 'unread' : 'stable');
      if (seenIn.length > 0) latencies.set(id, 0);
      continue;
    }
    // A run's final reads go to each node in turn, and a node that lags has not lost what another still shows.
    const isElsewhere = (read: Operation): boolean =>
      read.invokedAt > finalIndex && read.node !== missedBy.node;
    const isGone =
      !seenIn.some((number) => isElsewhere(reads[number] as Operation)) &&
      seenIn.every((number) => (reads[number] as Operation).completedAt < missedBy.invokedAt);
    if (missedBy === reads.at(-1)) found.count('unpropagated');
    else latencies.set(id, history.time(missedBy.invokedAt) - history.time(known.completedAt));
    if (isGone) found.find('lost', () => missing(object, element, known, missedBy));
    else found.find('stale', () => staleRead(object, element, known, reads));
  }
  return latencies;
}

/** Shows the last read that missed the element, preferably inside the fault during which it was added. */
function staleRead(
  object: ObjectOperations,
  element: Element,
  known: Operation,
  reads: readonly Operation[],
): Anomaly {
  const seenIn = new Set(element.seenIn);
  const faultsOf = (read: Operation): number => countSharedFaults(object.history, known, read);
  const missedBy = reads
    .filter((read, number) => !seenIn.has(number) && read.invokedAt > known.completedAt)
    .reduce((best, read) => (faultsOf(read) >= faultsOf(best) ? read : best));
  const witnesses = reads.filter((_, number) => seenIn.has(number));
  return missing(object, element, known, missedBy, describeWitness(element.value, missedBy, witnesses));
}

/** The last of `reads` that is not in the increasing list; -1 if all are. */
function lastMissing(seenIn: readonly number[], reads: number): number {
  let number = reads - 1;
  for (let i = seenIn.length - 1; i >= 0 && seenIn[i] === number; i--) number--;
  return number;
}

/** `witness`: a clause about a read that shows that the element is not lost. */
function missing(
  { history }: ObjectOperations,
  { value, add }: Element,
  known: Operation,
  missedBy: Operation,
  witness?: string,
): Anomaly {
  const isGone = witness === undefined;
  const addedBy = known.call.f === 'add' ? known : add;
  const proof =
    known.call.f === 'add'
      ? confirmed({ history }, known, missedBy)
      : `${valueText(value)}, which ${actor(known)} had read${earlier(history, known, missedBy)}`;
  return {
    shape: isGone ? 'lost-element' : 'stale-read',
    title: isGone ? 'lost element' : 'stale read',
    happened: `${acted(missedBy)} and missed ${proof}`,
    because: [witness ?? `no later read returned ${valueText(value)} either`],
    operations: [addedBy, known, missedBy],
    evidence: { element: value, addedBy },
  };
}

function unexpected(object: ObjectOperations, read: Operation, value: Json): Anomaly {
  const add = refusedCall(object, 'add', value);
  return {
    shape: add === undefined ? 'never-written' : 'failed-took-effect',
    title: add === undefined ? 'unexpected element' : 'failed add took effect',
    happened: `${acted(read)}, but ${valueText(value)} ${add === undefined ? 'had not been added' : `had been rejected by ${actor(add)}`}`,
    because: [
      add === undefined
        ? `no add of ${valueText(value)} had begun when the read completed`
        : `the add of ${valueText(value)} had failed, so it must never take effect`,
    ],
    operations: [add, read],
    evidence: { element: value, addedBy: add },
  };
}

function duplicated({ value, add }: Element, read: Operation): Anomaly {
  return {
    shape: 'appended-twice',
    title: 'duplicated element',
    happened: `${acted(read)}, in which ${valueText(value)} appears more than once`,
    because: ['a set contains each element only once'],
    operations: [add, read],
    evidence: { element: value, addedBy: add },
  };
}
