// Compares what was put into a queue with what was taken out: nothing lost, nothing invented, nothing delivered twice. The
// order is not checked; the model `queue` does that.

import type { Operation } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { valueText } from '../../linearizability/explain/describe-operation.ts';
import { acted, actor, confirmed, when } from '../../linearizability/explain/explanation.ts';
import { plural } from '../../plural.ts';
import {
  type Anomalies,
  type Anomaly,
  type ObjectAnalysis,
  type ObjectOperations,
  refusedCall,
} from '../object-checker.ts';
import { registerKey } from '../register/register-model.ts';
import { allowedCalls } from '../unsupported-input.ts';

export const queueElements: ObjectAnalysis = {
  name: 'queue',
  kinds: ['lost', 'unexpected', 'duplicated'],
  counts: ['elements', 'delivered', 'remaining'],
  promise: 'every enqueued element was delivered or is still in the queue',
  refuses: allowedCalls('queue', { enqueue: 'a value', dequeue: undefined, drain: undefined }, undefined, {
    drain: { allowed: 'a list of elements', fits: (answer) => answer === null || Array.isArray(answer) },
  }),
  analyse: analyseQueue,
};

interface Element {
  readonly value: Json;
  readonly enqueues: Operation[];
  readonly dequeues: Operation[];
}

function analyseQueue(object: ObjectOperations, found: Anomalies): string | undefined {
  const { operations } = object;
  const elements = new Map<unknown, Element>();
  const elementOf = (value: Json): Element => {
    const id = registerKey(value);
    const element = elements.get(id) ?? { value, enqueues: [], dequeues: [] };
    elements.set(id, element);
    return element;
  };
  /** Dequeues whose outcome is unknown: each may have taken an element. */
  let unknownDequeues = 0;
  let dequeues = 0;
  /** The last dequeue that found the queue empty. */
  let empty: Operation | undefined;
  for (const operation of operations) {
    const { call, result } = operation;
    if (call.f === 'enqueue' && call.value !== undefined) elementOf(call.value).enqueues.push(operation);
    if (call.f !== 'dequeue' && call.f !== 'drain') continue;
    if (result === undefined) {
      unknownDequeues += call.f === 'drain' ? Infinity : 1;
      continue;
    }
    dequeues++;
    const taken = takenBy(operation);
    for (const value of taken) elementOf(value).dequeues.push(operation);
    if (taken.length === 0 || call.f === 'drain') empty = operation;
  }
  if (dequeues === 0) return 'no dequeue succeeded';

  found.count('elements', elements.size);
  const missing: Element[] = [];
  for (const element of elements.values()) {
    const { enqueues, dequeues } = element;
    if (dequeues.length === 0) {
      const isPastEmpty =
        empty !== undefined && enqueues.some(({ completedAt }) => completedAt < empty.invokedAt);
      if (isPastEmpty) missing.push(element);
      else found.count('remaining');
      continue;
    }
    found.count('delivered');
    const early = dequeues.find((dequeue) =>
      enqueues.every(({ invokedAt }) => invokedAt > dequeue.completedAt),
    );
    if (early !== undefined) found.find('unexpected', () => unexpected(object, element, early));
    else if (dequeues.length > enqueues.length) found.find('duplicated', () => duplicated(object, element));
  }
  const [lost] = missing;
  // Dequeues of unknown outcome explain as many missing elements.
  if (missing.length > unknownDequeues && lost !== undefined && empty !== undefined) {
    const finding = () => lostElement(object, lost, empty, missing.length, unknownDequeues);
    found.find('lost', finding, missing.length - unknownDequeues);
  }
  return undefined;
}

function takenBy({ call, result }: Operation): readonly Json[] {
  const value = result?.value;
  if (value === undefined || value === null) return [];
  return call.f === 'drain' && Array.isArray(value) ? (value as readonly Json[]) : [value];
}

function lostElement(
  { history }: ObjectOperations,
  { value, enqueues }: Element,
  empty: Operation,
  missing: number,
  unknownDequeues: number,
): Anomaly {
  const enqueue = enqueues.find(({ completedAt }) => completedAt < empty.invokedAt) as Operation;
  return {
    shape: 'lost-element',
    title: 'lost element',
    happened: `${acted(empty)} and missed ${confirmed({ history }, enqueue, empty)}`,
    because: [
      `no dequeue returned ${valueText(value)}`,
      unknownDequeues === 0
        ? 'every dequeue has a known outcome'
        : `${missing} elements are missing, and only ${plural(unknownDequeues, 'dequeue')} had an unknown outcome`,
    ],
    operations: [enqueue, empty],
    evidence: { element: value, addedBy: enqueue },
  };
}

function unexpected(object: ObjectOperations, { value, enqueues }: Element, dequeue: Operation): Anomaly {
  const enqueue = refusedCall(object, 'enqueue', value);
  const why =
    enqueue !== undefined
      ? `though ${actor(enqueue)} had rejected it`
      : enqueues.length > 0
        ? 'which was enqueued only later'
        : 'which was never enqueued';
  return {
    shape: enqueue === undefined ? 'never-written' : 'failed-took-effect',
    title: 'unexpected element',
    happened: `${acted(dequeue)}, ${why}`,
    because: [`no enqueue of ${valueText(value)} that could succeed had begun when the dequeue completed`],
    operations: [enqueue, dequeue],
    evidence: { element: value, addedBy: enqueue },
  };
}

function duplicated({ history }: ObjectOperations, { value, enqueues, dequeues }: Element): Anomaly {
  const [first, second] = dequeues as [Operation, Operation];
  return {
    shape: 'taken-twice',
    title: 'duplicate delivery',
    happened: `${acted(second)}, which ${actor(first)} had delivered${when(history, first, second)}`,
    because: [
      `${valueText(value)} was enqueued ${times(enqueues.length)} and dequeued ${times(dequeues.length)}`,
    ],
    operations: [enqueues[0], first, second],
    evidence: { element: value, addedBy: enqueues[0] },
  };
}

function times(count: number): string {
  return count === 1 ? 'once' : `${count} times`;
}
