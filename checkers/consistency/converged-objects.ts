// Eventual consistency: once clients stop writing and no fault is active, all nodes agree on a value that contains
// everything acknowledged and nothing that was never added. Earlier reads may be stale.

import type { ViolationShape } from '../counterexample.ts';
import { countWrites } from '../evidence/count-writes.ts';
import { objectCalls } from '../evidence/object-calls.ts';
import { maxOf, minOf } from '../extremes.ts';
import { isFinalTimeout } from '../faults/final-timeout.ts';
import type { History } from '../history/history.ts';
import type { Operation } from '../history/operation.ts';
import { nemesisEvents } from '../history/operation-kinds.ts';
import type { Json } from '../json.ts';
import { valueText } from '../linearizability/explain/describe-operation.ts';
import { actor, confirmed } from '../linearizability/explain/explanation.ts';
import { amountOf, counterCalls, countRead } from '../objects/counter/amount.ts';
import { distinctValuesRead } from '../objects/growing/calls.ts';
import {
  Anomalies,
  type Anomaly,
  type ObjectAnalysis,
  type ObjectOperations,
  objectsOf,
} from '../objects/object-checker.ts';
import { registerKey } from '../objects/register/register-model.ts';
import { ElementMap } from '../objects/set/element-map.ts';
import { followElements, setElements } from '../objects/set/set-elements.ts';
import { isFaultActiveAtEnd } from './last-fault.ts';
import { withoutFinalRead } from './unread-clients.ts';

const promise = 'all nodes converged on everything that was added';

/** The analyses by model name. */
export const convergedObjects: Readonly<Record<string, ObjectAnalysis>> = {
  set: {
    name: 'convergence',
    kinds: ['lost', 'unexpected', 'apart', 'duplicated'],
    counts: ['elements', 'finalReads', 'silentNodes', 'unpropagated'],
    promise,
    refuses: setElements.refuses,
    analyse: analyseSet,
    countWrites: setElements.countWrites,
  },
  counter: {
    name: 'convergence',
    kinds: ['impossible', 'apart'],
    counts: ['finalReads', 'silentNodes'],
    promise,
    refuses: counterCalls,
    analyse: analyseCounter,
    countWrites: (history) => countWrites(history, { ...objectCalls.counter, answering: [] }),
  },
};

const afterLastChange = 'the final reads began after the last acknowledged add, and no fault was active';

/** The maximum time that nodes get to catch up. In a short history they get a tenth of its duration. */
const settlingNanos = 1e9;

/**
 * Each node's last read, if it came after the last change and the last fault; or the reason why there are
 * none.
 */
function finalReads(object: ObjectOperations): readonly Operation[] | string {
  const { history, operations } = object;
  if (isFaultActiveAtEnd(history)) return 'the last fault was not healed';
  const changed = lastChange(object);
  const span = history.time(history.length - 1) - history.time(0);
  const since = changed < 0 ? 0 : history.time(changed) + Math.min(settlingNanos, span / 10);
  const reads = operations.filter(({ call, result }) => call.f === 'read' && result !== undefined);
  const later = reads.filter(({ invokedAt }) => invokedAt > changed);
  if (later.length === 0) return 'no read succeeded after the last add and the last fault';
  // Without times, as in Jepsen's history.txt, the last read of each client counts.
  const endsEarly = history.hasTimes ? undefined : processesEndingEarly(object);
  const settled = later.filter(
    (read) =>
      history.raw.ext.get(read.invokedAt)?.['final?'] === true ||
      (endsEarly === undefined ? history.time(read.invokedAt) >= since : !endsEarly.has(read.process)),
  );
  if (settled.length === 0)
    return 'the last reads came too soon after the last add or fault for the nodes to converge';
  return [...new Map(settled.map((read) => [actor(read), read])).values()];
}

/** Processes whose last call did not succeed. Their last read came before the final phase. */
function processesEndingEarly({ operations, failed }: ObjectOperations): ReadonlySet<number> {
  const lastSuccess = new Map<number, number>();
  for (const { process, result, invokedAt } of operations)
    if (result !== undefined) lastSuccess.set(process, invokedAt);
  const unfinished = [...operations, ...failed].filter(
    ({ process, invokedAt }) => invokedAt > (lastSuccess.get(process) ?? -1),
  );
  return new Set(unfinished.map(({ process }) => process));
}

/** Like {@link finalReads}, and notes the nodes that answered none. */
function countFinalReads(object: ObjectOperations, found: Anomalies): readonly Operation[] | string {
  const reads = finalReads(object);
  const answered = typeof reads === 'string' ? [] : reads;
  found.withoutFinalRead = withoutFinalRead(object, answered, lastChange(object));
  found.count('finalReads', answered.length);
  found.count('silentNodes', found.withoutFinalRead.length);
  return reads;
}

/** Whether the final reads of a history with one object leave out a node or a client. */
export function hasFailedFinalReads(history: History): boolean {
  return [...objectsOf(history, true).values()].some((object) => {
    const found = new Anomalies();
    countFinalReads(object, found);
    return found.withoutFinalRead.length > 0;
  });
}

/** The position of the last acknowledged add or fault. */
function lastChange({ history, operations }: ObjectOperations): number {
  return operations.reduce(
    (last, operation) => Math.max(last, changedAt(operation)),
    lastNemesisEvent(history),
  );
}

function changedAt({ call, completedAt }: Operation): number {
  return call.f === 'read' || completedAt === Infinity ? -1 : completedAt;
}

function lastNemesisEvent(history: History): number {
  return nemesisEvents(history).findLast((index) => !isFinalTimeout(history, index)) ?? -1;
}

function analyseSet(object: ObjectOperations, found: Anomalies): string | undefined {
  const allAnomalies = new Anomalies();
  const latencies = followElements(object, allAnomalies);
  if (typeof latencies === 'string') return latencies;
  found.count('elements', allAnomalies.counts.get('elements'));
  for (const kind of ['unexpected', 'duplicated']) {
    const first = allAnomalies.first.get(kind);
    if (first !== undefined) found.find(kind, () => first, allAnomalies.counts.get(kind));
  }
  const reads = countFinalReads(object, found);
  if (typeof reads === 'string') return reads;
  const results = reads.map((read) => ({ read, seen: distinctValuesRead(read) }));
  const adds = object.operations.filter(({ call }) => call.f === 'add' && call.value !== undefined);
  const checked = new ElementMap<true>();
  // An element that was added twice is checked once, by an acknowledged add if there is one.
  for (const add of adds.toSorted(
    (a, b) => Number(a.result === undefined) - Number(b.result === undefined),
  )) {
    const value = add.call.value!;
    if (checked.get(value)) continue;
    checked.add(value, true);
    const lacking = results.find(({ seen }) => !seen.get(value));
    if (lacking === undefined) continue;
    const holder = results.find(({ seen }) => seen.get(value));
    latencies.delete(registerKey(value));
    if (holder !== undefined || add.result !== undefined) found.count('unpropagated');
    if (holder !== undefined)
      found.find('apart', () => disagreementOnElement(add, value, holder.read, lacking.read));
    else if (add.result !== undefined)
      found.find('lost', () => lostElement(object, add, value, lacking.read));
  }
  found.untilVisible = [...latencies.values()];
  return undefined;
}

function lostElement(object: ObjectOperations, add: Operation, value: Json, read: Operation): Anomaly {
  return {
    shape: 'lost-element',
    title: 'lost element',
    happened: `no final read contains ${valueText(value)}: ${actor(read)} missed ${confirmed(object, add, read)}`,
    because: [afterLastChange],
    operations: [add, read],
    evidence: { element: value, addedBy: add },
  };
}

function disagreementOnElement(add: Operation, value: Json, holder: Operation, lacking: Operation): Anomaly {
  return {
    ...disagreement,
    happened: `in the final reads, ${actor(holder)} has ${valueText(value)} but ${actor(lacking)} does not`,
    operations: [add, holder, lacking],
    evidence: { element: value, addedBy: add, fault: 'lost' },
  };
}

const disagreement = {
  shape: 'reads-disagree' as ViolationShape,
  title: 'nodes disagree',
  because: [afterLastChange],
};

function analyseCounter(object: ObjectOperations, found: Anomalies): string | undefined {
  const reads = countFinalReads(object, found);
  if (typeof reads === 'string') return reads;
  const sums = possibleSums(object.operations);
  const [min, max] = [minOf(sums), maxOf(sums)];
  const sumOf = ({ result }: Operation) => countRead(result ?? {});
  for (const read of reads) {
    const sum = sumOf(read);
    if (typeof sum === 'number' && sums.has(sum)) continue;
    const isInGap = typeof sum === 'number' && sum > min && sum < max;
    const range = min === max ? `${min}` : `between ${min} and ${max}`;
    const objection = isInGap
      ? 'no combination of the adds gives that sum'
      : `the sum of the adds is ${range}`;
    found.find('impossible', () => ({
      shape: 'impossible-count',
      title: 'wrong sum',
      happened: `in the final reads, ${actor(read)} has ${valueText(sum)}, but ${objection}`,
      because: [afterLastChange],
      operations: [read],
      evidence: { found: JSON.stringify(sum), least: min, most: max },
    }));
  }
  const [first] = reads;
  const other = reads.find((read) => sumOf(read) !== sumOf(first!));
  if (first !== undefined && other !== undefined) {
    found.find('apart', () => ({
      ...disagreement,
      happened: `in the final reads, ${actor(first)} has ${valueText(sumOf(first))} but ${actor(other)} has ${valueText(sumOf(other))}`,
      operations: [first, other],
      evidence: { found: JSON.stringify(sumOf(other)), least: min, most: max },
    }));
  }
  return undefined;
}

/** Adds with an unknown outcome may be a part of the sum. */
function possibleSums(operations: readonly Operation[]): ReadonlySet<number> {
  const adds = operations.filter(({ call }) => call.f !== 'read');
  const certain = adds.filter(({ result }) => result !== undefined);
  let sums = new Set([certain.reduce((sum, { call }) => sum + (amountOf(call) ?? 0), 0)]);
  for (const { call, result } of adds) {
    if (result !== undefined) continue;
    const amount = amountOf(call) ?? 0;
    sums = new Set([...sums, ...Array.from(sums, (sum) => sum + amount)]);
  }
  return sums;
}
