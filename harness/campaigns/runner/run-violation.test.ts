import { expect, it } from 'vitest';
import { staleCounterexample, staleRun } from '../../../reports/testdata/synthetic-run.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { followedViolation, type RunViolation, violationsIn } from './run-violation.ts';

const stale = staleRun();
const crashes = {
  validity: 'invalid',
  summary: 'two crashes',
  violations: [
    { name: 'panic: no snapshot', sentence: 'n1 panicked' },
    { name: 'SIGSEGV', sentence: 'n2 crashed' },
  ],
} as const;
const counterexample = staleCounterexample(stale.history);
const run: TestRun = {
  ...stale,
  result: { ...stale.result, counterexamples: [counterexample], parts: { crashes } },
};

it('finds the violation with the wanted signature, although others come first', () => {
  expect(followedViolation(violationsIn(run), { shape: 'stale-read', counterexample })?.counterexample).toBe(
    counterexample,
  );
  expect(
    followedViolation(violationsIn(run), { shape: 'crashes', signature: 'crash: SIGSEGV' })?.sentence,
  ).toBe('n2 crashed');
});

it('does not take another violation for the wanted one', () => {
  expect(followedViolation(violationsIn(run), { shape: 'lost-write' }, () => true)).toBeUndefined();
  expect(
    followedViolation(violationsIn(run), { shape: 'crashes', signature: 'crash: SIGABRT' }),
  ).toBeUndefined();
});

it('prefers the same operations to an earlier violation, and takes others only if it may', () => {
  const [wanted] = violationsIn(run) as [RunViolation];
  const earlier = { ...wanted, atMs: 0, counterexample: { ...counterexample, key: 'another' } };
  expect(followedViolation([earlier, wanted], wanted, () => true)).toBe(wanted);
  expect(followedViolation([earlier], wanted)).toBeUndefined();
  expect(followedViolation([earlier], wanted, () => true)).toBe(earlier);
  expect(followedViolation([{ ...earlier, shape: 'reads-disagree' }], wanted, () => true)).toBeUndefined();
});
