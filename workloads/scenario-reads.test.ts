import { expect, it } from 'vitest';
import { nanosPerSecond } from '../harness/core/time/clock.ts';
import { wrapper } from '../harness/generator/generator.ts';
import { simulate } from '../harness/generator/simulate.ts';
import { onClients } from '../harness/generator/threads.ts';
import { scenarioReads } from './scenario-reads.ts';

const withNodes = wrapper(undefined, {
  next: (self, context) => self.pass(self.inner.next(context)),
  update: (self, context, event) =>
    self.around(self.inner.update(context, { ...event, node: `n${event.process}` })),
});

/** The second of each key's last read, if one node lacks an element of `late` until `catchUpAt`. */
function lastReads(catchUpAt: number): Record<string, number> {
  const ops = simulate(withNodes(onClients(scenarioReads('read', ['even', 'late'], 20_000))), {
    threads: 2,
    reply({ key, process, time }) {
      const lags = key === 'late' && process === 1 && time < catchUpAt * nanosPerSecond;
      const value = lags ? [1] : process === 0 ? [1, 2] : [2, 1];
      return { afterNanos: 10, outcome: { type: 'ok', value } };
    },
  });
  return Object.fromEntries(ops.map(({ key, time }) => [key, Math.floor(time / nanosPerSecond)]));
}

it('reads a key again until the nodes agree', () => {
  expect(lastReads(6.5)).toEqual({ even: 0, late: 7 });
});

it('gives up after the timeout', () => {
  expect(lastReads(Infinity)).toEqual({ even: 0, late: 20 });
});
