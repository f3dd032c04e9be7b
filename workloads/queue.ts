// Enqueues unique elements and dequeues them. At the end, every queue is drained, and any element that was acknowledged but
// is not delivered by the final timeout is lost.

import { type Op } from '../checkers/history/operation.ts';
import { until } from '../harness/generator/feedback.ts';
import { type OpGenerator, pipe } from '../harness/generator/generator.ts';
import { limit, phases } from '../harness/generator/order.ts';
import { mix } from '../harness/generator/parallel.ts';
import { fromFunction, repeat } from '../harness/generator/sources.ts';
import { eachThread } from '../harness/generator/threads.ts';
import { furtherRounds } from './further-rounds.ts';
import type { WorkloadParts, WorkloadSize } from './registry.ts';

const queues = ['q1', 'q2', 'q3'];
/** Dequeues of a thread at the end. A queue is usually short, because there are as many dequeues as enqueues. */
const maxDequeues = 500;

export function queueWorkload({ stream, maxDelayMs }: WorkloadSize): WorkloadParts {
  const untilDelivered = furtherRounds({
    needs: ({ type }) => type === 'ok' || type === 'info',
    next(final, earlier) {
      const drained = queues.filter((key) => final.some((op) => op.key === key && isEmptyDequeue(op)));
      const waiting = drained.filter((key) =>
        owesElements([...earlier, ...final].filter((op) => op.key === key)),
      );
      return waiting.length === 0 ? undefined : drain(waiting);
    },
  });
  return {
    calls: ['enqueue', 'dequeue'],
    generator: mix(
      stream,
      ...queues.flatMap((key) => [
        fromFunction((n) => ({ f: 'enqueue', key, value: n + 1 })),
        repeat({ f: 'dequeue', key }),
      ]),
    ),
    ...(maxDelayMs === undefined
      ? { finalGenerator: drain(queues) }
      : { finalGenerator: untilDelivered(drain(queues)), finalSeesAll: true }),
    checker: { checker: 'queue' },
    required: ['enqueue', 'dequeue'],
    progressCalls: ['enqueue'],
  };
}

function drain(keys: readonly string[]): OpGenerator {
  return phases(
    ...keys.map((key) =>
      eachThread(pipe(repeat({ f: 'dequeue', key }), limit(maxDequeues), until(isEmptyDequeue))),
    ),
  );
}

function isEmptyDequeue({ type, f, value }: Op): boolean {
  return type === 'ok' && f === 'dequeue' && (value ?? null) === null;
}

/** Whether more elements of a queue are missing than its dequeues with an unknown outcome can have taken. */
function owesElements(completions: readonly Op[]): boolean {
  const valuesOf = (f: string, type: Op['type']): readonly Op['value'][] =>
    completions.filter((op) => op.f === f && op.type === type).map(({ value }) => value);
  const delivered = new Set(valuesOf('dequeue', 'ok'));
  const missing = valuesOf('enqueue', 'ok').filter((value) => !delivered.has(value));
  return missing.length > valuesOf('dequeue', 'info').length;
}
