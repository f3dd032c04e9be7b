import { expect, it } from 'vitest';
import { Stream } from '../harness/core/random.ts';
import { invocations, simulate } from '../harness/generator/simulate.ts';
import { none } from '../harness/generator/sources.ts';
import { actionsWorkload } from './actions.ts';

it.each([0, 1, 2])('retries an eventually property on node %i until it holds there too', (lagging) => {
  const { finalGenerator = none } = actionsWorkload({
    steps: [
      { name: 'order', kind: 'action' },
      { name: 'shipped', kind: 'eventually' },
    ],
    nodes: 3,
    concurrency: 3,
    values: 'unique',
    opsPerKey: 1,
    stream: Stream.of(1),
  });
  const failures = 4;
  const ops = simulate(finalGenerator, {
    threads: 3,
    reply: ({ process }, turn) => ({
      afterNanos: 10,
      outcome: {
        type: 'ok',
        value: process === lagging && turn < failures ? { failure: { summary: 'not yet' } } : {},
      },
    }),
  });
  const tries = [0, 1, 2].map((node) => invocations(ops).filter(({ process }) => process === node).length);
  expect(tries).toEqual([1, 1, 1].with(lagging, failures + 1));
});
