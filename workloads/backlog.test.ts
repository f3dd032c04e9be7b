import { expect, it } from 'vitest';
import { pipe } from '../harness/generator/generator.ts';
import { phases } from '../harness/generator/order.ts';
import { simulate } from '../harness/generator/simulate.ts';
import { none, repeat } from '../harness/generator/sources.ts';
import { onThreads } from '../harness/generator/threads.ts';
import { whileProgressing } from './backlog.ts';

const second = 1e9;
const jobs = 100;

/** How many seconds the wait lasts, if each try takes one and gets this answer. */
function waitFor(answerAt: (seconds: number) => unknown): number {
  const calls = phases(repeat({ f: 'order' }, jobs), repeat({ f: 'shipped' }));
  const ops = simulate(
    pipe(
      calls,
      onThreads((thread) => thread === 0),
      whileProgressing(['order'], () => 120_000, none),
    ),
    {
      threads: 1,
      maxOps: 10_000,
      reply: ({ f, time }) =>
        f === 'order'
          ? { afterNanos: 0, outcome: { type: 'ok', value: {} } }
          : {
              afterNanos: second,
              outcome: { type: 'ok', value: { failure: { summary: String(answerAt(time / second)) } } },
            },
    },
  );
  return (ops.at(-1)?.time ?? 0) / second;
}

it.each([0.25, 2.5, 3, 15])('outlasts a backlog of jobs that take %d s each', (seconds) => {
  const waited = waitFor((now) => Math.min(jobs, Math.floor(now / seconds)));
  expect(waited).toBe(jobs * seconds + 1 + 120);
});

it('ends at the timeout if the answer stays the same', () => {
  expect(waitFor(() => 'one is missing')).toBe(120);
});

it('ends although the answer changes at every try', () => {
  expect(waitFor((now) => now)).toBe(2 * jobs + 120);
});

it('ends although the answer has an uptime in minutes', () => {
  expect(waitFor((now) => Math.floor(now / 60))).toBe(2 * jobs + 30 * 60 + 120);
});
