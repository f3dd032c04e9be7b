import { expect, it } from 'vitest';
import { History } from '../../../checkers/history/history.ts';
import { runOf, staleRun } from '../../../reports/testdata/synthetic-run.ts';
import { faultBands } from '../../nemesis/registry.ts';
import { faultsOfViolation, hasViolationOf } from './finding-of-run.ts';

const ms = 1_000_000;
const grudge = { n1: ['n2', 'n3'], n2: ['n1'], n3: ['n1'] };

/** A partition of n1, which is observed as the leader `seenAfterMs` later. */
function partitionOf(seenAfterMs: number) {
  const applied = { status: 'applied', evidence: { grudge } };
  const history = History.of([
    { process: 'nemesis', time: 0, type: 'invoke', f: 'phase', value: 'main' },
    { process: 'nemesis', time: 0, type: 'info', f: 'phase', value: { status: 'applied', evidence: {} } },
    { process: 'nemesis', time: 1000 * ms, type: 'invoke', f: 'start-partition' },
    { process: 'nemesis', time: 1100 * ms, type: 'info', f: 'start-partition', value: applied },
  ]);
  const leaders = [{ time: (1000 + seenAfterMs) * ms, wallMs: 0, node: 'n1', term: 1 }];
  const plan = { nodes: ['n1', 'n2', 'n3'], faults: faultBands(['partition']) };
  return faultsOfViolation(runOf(history, { plan, watched: { logs: [], leaders } })).calls[0]?.value;
}

it('targets the leader, even if its leadership was observed a moment later', () => {
  expect(partitionOf(-10)).toBe('leader');
  expect(partitionOf(500)).toBe('leader');
  expect(partitionOf(3000)).toEqual(grudge);
});

it.each([
  ['stale-read', true],
  ['reads-disagree', false],
] as const)('a rerun with the violation %s shows a stale read again: %s', (shape, isSame) => {
  const run = staleRun();
  const counterexamples = (run.result.counterexamples ?? []).map((each) => ({ ...each, shape }));
  expect(hasViolationOf(run, { ...run, result: { ...run.result, counterexamples } })).toBe(isSame);
});
