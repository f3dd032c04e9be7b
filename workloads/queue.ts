// Enqueues unique elements and dequeues them. At the end, every queue is drained, and any element that was acknowledged but
// never delivered is lost.

import { until } from '../harness/run/generator/feedback.ts';
import { pipe } from '../harness/run/generator/generator.ts';
import { limit, phases } from '../harness/run/generator/order.ts';
import { mix } from '../harness/run/generator/parallel.ts';
import { fromFunction, repeat } from '../harness/run/generator/sources.ts';
import { eachThread } from '../harness/run/generator/threads.ts';
import type { WorkloadParts, WorkloadSize } from './registry.ts';

const queues = ['q1', 'q2', 'q3'];
/** Dequeues of a thread at the end. A queue is usually short, because there are as many dequeues as enqueues. */
const maxDequeues = 500;

export function queueWorkload({ stream }: WorkloadSize): WorkloadParts {
  const untilEmpty = until(
    ({ type, f, value }) => type === 'ok' && f === 'dequeue' && (value ?? null) === null,
  );
  return {
    calls: ['enqueue', 'dequeue'],
    generator: mix(
      stream,
      ...queues.flatMap((key) => [
        fromFunction((n) => ({ f: 'enqueue', key, value: n + 1 })),
        repeat({ f: 'dequeue', key }),
      ]),
    ),
    finalGenerator: phases(
      ...queues.map((key) => eachThread(pipe(repeat({ f: 'dequeue', key }), limit(maxDequeues), untilEmpty))),
    ),
    checker: { checker: 'queue' },
    required: ['enqueue', 'dequeue'],
    progressCalls: ['enqueue'],
  };
}
