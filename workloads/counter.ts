// Adds to counters and reads them.

import { phases } from '../harness/generator/order.ts';
import { mix } from '../harness/generator/parallel.ts';
import { fromFunction, repeat } from '../harness/generator/sources.ts';
import { answerOfEachClient } from './final-answers.ts';
import type { WorkloadParts, WorkloadSize } from './registry.ts';

const counters = ['c1', 'c2', 'c3'];
const largestAmount = 5;

export function counterWorkload({ stream }: WorkloadSize): WorkloadParts {
  return {
    calls: ['add', 'read'],
    answers: ['add'],
    generator: mix(
      stream.fork('mix'),
      ...counters.flatMap((key) => [
        fromFunction((n) => ({ f: 'add', key, value: 1 + stream.fork(key).integer(n, largestAmount) })),
        repeat({ f: 'read', key }),
      ]),
    ),
    finalGenerator: phases(...counters.map((key) => answerOfEachClient({ f: 'read', key }))),
    checker: { checker: 'counter', model: 'counter' },
    required: ['add', 'read'],
    progressCalls: ['add'],
  };
}
