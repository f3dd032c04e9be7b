import { expect, it } from 'vitest';
import { concludeGate } from './conclude-gate.ts';
import { attempt, gateOf, testCase } from './gate.fixture.ts';
import { repetitionSummary, seedOfRound } from './repeated-test.ts';

const violation = (shape: string) => attempt('violation', { violations: [{ shape, sentence: '' }] });

it.each([
  [[], 'Valid in 0 of 0 runs (1 not run)'],
  [[attempt('valid'), attempt('valid')], 'Valid in 2 of 2 runs (1 not run)'],
  [
    [violation('lost-write'), violation('stale-read'), attempt('harness-failure'), violation('stale-read')],
    'Invalid in 3 of 4 runs: stale-read 2, lost-write 1 (1 with a harness failure, 1 not run)',
  ],
])('the violations of repeated runs are counted by kind (%#)', (attempts, expected) => {
  const gate = gateOf([...attempts, undefined].map((each, i) => [testCase(`run-${i}`), each]));
  expect(repetitionSummary(concludeGate(gate, '2026-05-01').tests)).toBe(expected);
});

it('only the simulator needs another seed for each run', () => {
  expect(seedOfRound({ seed: 7, environment: 'sim' }, 2, true)).toBe(9);
  expect(seedOfRound({ seed: 7, environment: 'local' }, 2, true)).toBe(7);
  expect(seedOfRound({ seed: 7, environment: 'local' }, 2, false)).toBe(9);
});
