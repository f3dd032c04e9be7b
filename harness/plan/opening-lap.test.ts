import { expect, it } from 'vitest';
import { runPhases } from '../controller/phases/phases.ts';
import { Stream } from '../core/random.ts';
import { lapSize } from '../facts/lap-size.ts';
import { simulate } from '../generator/simulate.ts';
import type { TestConfig } from './config/test-config.ts';
import { planTest } from './plan-test.ts';

/** When the main phase begins and ends, and how many calls come before it. A lap has 48 calls, or 20 at a rate of 4. */
function scheduleOf(config: Partial<TestConfig>) {
  const timing = { concurrency: 4, nodes: 1, warmUpMs: 2000, timeLimitMs: 6000, seed: 1 };
  const plan = planTest({ workload: 'set', nemesis: ['none'], ...timing, ...config });
  const options = { ...plan.summary, ...plan, faults: [], stream: Stream.of(1), lap: lapSize(plan.summary) };
  const calls = simulate(runPhases(options), { threads: 4 }).filter(({ type }) => type === 'invoke');
  const secondsAt = (phase: string) =>
    Math.round((calls.find(({ value }) => value === phase)?.time ?? NaN) / 1e9);
  const warmUp = calls.filter(({ process, time }) => process !== 'nemesis' && time < secondsAt('main') * 1e9);
  return { from: secondsAt('main'), to: secondsAt('recovery'), calls: warmUp.length };
}

const startAt = (ms: number) => ({ nemesis: ['kill'], faultCalls: `[[${ms},"start"]]` });

it.each<[string, Partial<TestConfig>, from: number, to: number]>([
  ['ends the warm-up if it fits', { rate: 48 }, 2, 6],
  ['comes on top of the time limit if it does not', { rate: 4 }, 7, 11],
  ['does so before a late fault call too', { rate: 4, ...startAt(7000) }, 7, 11],
  ['ends early for an earlier one', { rate: 4, ...startAt(3000) }, 2, 6],
])("the opening lap %s, and keeps the test's rate", (_, config, from, to) => {
  const { calls, ...main } = scheduleOf(config);
  expect(main).toEqual({ from, to });
  // Outside of the lap, the gaps between calls are random.
  const expected = from * Number(config.rate);
  expect(Math.abs(calls - expected)).toBeLessThan(expected / 5);
});
