// Eventual consistency: once clients stop writing and no fault is active, all nodes agree on a value that contains
// everything acknowledged and nothing that was never added. Earlier reads may be stale.

import type { ViolationShape } from '../counterexample.ts';
import { isFinalTimeout } from '../faults/final-timeout.ts';
import type { History } from '../history/history.ts';
import type { Operation } from '../history/operation.ts';
import type { Json } from '../json.ts';
import { valueText } from '../linearizability/explain/describe-operation.ts';
import { actor, confirmed } from '../linearizability/explain/explanation.ts';
import { amountOf, counterCalls, countRead } from '../objects/counter/amount.ts';
import {
  Anomalies,
  type Anomaly,
  type ObjectAnalysis,
  type ObjectOperations,
  type Total,
} from '../objects/object-checker.ts';
import { registerKey } from '../objects/register/register-model.ts';
import { elementsRead } from '../objects/set/elements-read.ts';
import { followElements, setElements } from '../objects/set/set-elements.ts';
import { plural } from '../plural.ts';
import { isFaultActiveAtEnd } from './last-fault.ts';

function describeGuarantee(total: Total): string {
  const silent = total('silentNodes');
  if (silent === 0) return 'all nodes converged on everything that was added';
  return `the final reads agree on everything that was added, but ${plural(silent, 'node')} did not answer any`;
}

/** The analyses by model name. */
export const convergedObjects: Readonly<Record<string, ObjectAnalysis>> = {
  set: {
    name: 'convergence',
    kinds: ['lost', 'unexpected', 'apart', 'duplicated'],
    counts: ['elements', 'finalReads', 'silentNodes', 'unpropagated'],
    promise: describeGuarantee,
    refuses: setElements.refuses,
    analyse: analyseSet,
  },
  counter: {
    name: 'convergence',
    kinds: ['impossible', 'apart'],
    counts: ['finalReads', 'silentNodes'],
    promise: describeGuarantee,
    refuses: counterCalls,
    analyse: analyseCounter,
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
  const changed = operations.reduce(
    (last, operation) => Math.max(last, changedAt(operation)),
    lastNemesisEvent(history),
  );
  const span = history.time(history.length - 1) - history.time(0);
  const since = changed < 0 ? 0 : history.time(changed) + Math.min(settlingNanos, span / 10);
  const reads = operations.filter(({ call, result }) => call.f === 'read' && result !== undefined);
  if (reads.length === 0) return 'no read succeeded';
  const later = reads.filter(({ invokedAt }) => invokedAt > changed);
  if (later.length === 0) return 'no read came after the last add and the last fault';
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

/** Nothing is known about the final state of a node that clients called, but that answered no final read. */
function countFinalReads(object: ObjectOperations, reads: readonly Operation[], found: Anomalies): void {
  const silent = new Set([...object.operations, ...object.failed].flatMap(({ node }) => node ?? []));
  for (const read of reads) silent.delete(actor(read));
  found.count('finalReads', reads.length);
  found.count('silentNodes', silent.size);
}

function changedAt({ call, completedAt }: Operation): number {
  return call.f === 'read' || completedAt === Infinity ? -1 : completedAt;
}

function lastNemesisEvent(history: History): number {
  for (let index = history.length - 1; index >= 0; index--) {
    if (history.isNemesis(index) && !isFinalTimeout(history, index)) return index;
  }
  return -1;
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
  const reads = finalReads(object);
  if (typeof reads === 'string') return reads;
  countFinalReads(object, reads, found);
  const results = reads.map((read) => {
    const elements = elementsRead(read.result?.value) ?? [];
    return { read, elements, has: new Set(elements.map(registerKey)) };
  });
  const adds = object.operations.filter(({ call }) => call.f === 'add' && call.value !== undefined);
  const checked = new Set<unknown>();
  // An element that was added twice is checked once, by an acknowledged add if there is one.
  for (const add of adds.toSorted(
    (a, b) => Number(a.result === undefined) - Number(b.result === undefined),
  )) {
    const value = add.call.value!;
    if (checked.has(registerKey(value))) continue;
    checked.add(registerKey(value));
    const holder = results.find(({ has }) => has.has(registerKey(value)));
    const lacking = results.find(({ has }) => !has.has(registerKey(value)));
    if (lacking === undefined) continue;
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
  const reads = finalReads(object);
  if (typeof reads === 'string') return reads;
  countFinalReads(object, reads, found);
  const sums = possibleSums(object.operations);
  const [min, max] = [Math.min(...sums), Math.max(...sums)];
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
