// One set or counter shared by all nodes, which clients add to and read. Nodes may lag, but must converge in the end.

import type { Json } from '../checkers/json.ts';
import type { Stream } from '../harness/core/random.ts';
import { mix } from '../harness/generator/parallel.ts';
import { fromFunction, repeat } from '../harness/generator/sources.ts';
import { type Amounts, convergedReads } from './converged-reads.ts';
import type { WorkloadParts, WorkloadSize } from './registry.ts';

/** The n-th value that is added. */
type Values = (n: number, stream: Stream) => number;

const amountOf = (value: Json | undefined): number => (typeof value === 'number' ? value : 0);

/** Amounts are at least `min`, and less than 5. */
export function sharedCounter(min: number) {
  const values: Values = (n, stream) => min + stream.fork('amounts').integer(n, 5 - min);
  return shared('counter', 'c1', values, { ofAdd: amountOf, ofRead: amountOf });
}

export const sharedSet = shared('set', 's1', (n) => n + 1, {
  ofAdd: () => 1,
  ofRead: (value) => (Array.isArray(value) ? new Set(value).size : 0),
});

function shared(model: 'set' | 'counter', key: string, valueOf: Values, amounts: Amounts) {
  return ({ nodes, concurrency, stream, maxDelayMs }: WorkloadSize): WorkloadParts => ({
    calls: ['add', 'read'],
    generator: mix(
      stream,
      fromFunction((n) => ({ f: 'add', key, value: valueOf(n, stream) })),
      repeat({ f: 'read', key }),
    ),
    finalGenerator: convergedReads(Math.min(nodes, concurrency), key, amounts, maxDelayMs),
    finalSeesAll: true,
    checker: { checker: 'consistency', model, level: 'eventual' },
    required: ['add', 'read'],
    progressCalls: ['add'],
  });
}
