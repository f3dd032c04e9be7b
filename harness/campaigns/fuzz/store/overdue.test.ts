import { expect, it } from 'vitest';
import { History } from '../../../../checkers/history/history.ts';
import type { TestRun } from '../../../run-directory/finished-run.ts';
import { isolate, nodes, type Step, scriptedRun } from '../../../verdict/record/scripted-run.fixture.ts';
import { isLongOverdue, isOverdue, isStuckSince, longStallMs } from './overdue.ts';
import { trialChecklist } from './trial-coverage.ts';

const fault = (from: number, to: number): Step[] => [isolate(from, 'n1'), [to, 'stop-partition', {}]];

/** A run of 30 seconds, in which the calls of these nodes fail after the fifth. */
function runOf(steps: readonly Step[], failing: readonly string[], code = 'timeout') {
  const { plan, timeline } = scriptedRun(steps, (node, at) => at <= 5 || !failing.includes(node), {});
  const ops = [...timeline.history].map((op) => (op.type === 'fail' ? { ...op, error: { code } } : op));
  return { plan, history: History.of(ops) };
}

const withTimeout = (run: ReturnType<typeof runOf>, recoveryTimeoutMs = 60_000) => ({
  ...run,
  plan: { ...run.plan, recoveryTimeoutMs },
});

it('a trial is stuck only if it has taken no write for the whole time, and its timeout is far off', () => {
  const stalled = runOf(fault(5, 10), nodes);
  expect(isStuckSince(withTimeout(stalled), 20e9)).toBe(true);
  expect(isStuckSince(withTimeout(stalled, 30_000), 20e9)).toBe(false);
  expect(isStuckSince(withTimeout(runOf(fault(5, 26), nodes)), 20e9)).toBe(false);
  expect(isStuckSince(withTimeout(runOf(fault(5, 10), ['n1'])), 20e9)).toBe(false);
});

it('a trial that has recovered is stuck if no call succeeds any more', () => {
  const ending = (failing: readonly string[]) => {
    const { plan, history } = runOf([[20, 'phase', {}]], failing);
    const ops = [...history].map((op) => (op.f === 'phase' ? { ...op, value: 'final' } : op));
    return withTimeout({ plan, history: History.of(ops) });
  };
  expect(isStuckSince(ending(nodes), 25e9)).toBe(true);
  expect(isStuckSince(ending(nodes), 19e9)).toBe(false);
  expect(isStuckSince(ending(['n1']), 25e9)).toBe(false);
});

it.each([
  ['a node hangs after a heal', true, runOf(fault(5, 10), ['n1'])],
  ['it still hangs during the next fault', true, runOf([...fault(5, 10), isolate(11, 'n2')], ['n1'])],
  ['it hangs some time after a heal', true, runOf(fault(1, 2), ['n1'])],
  ['all nodes refuse writes', true, runOf(fault(5, 10), ['n1', 'n2', 'n3'], 'refused')],
  ['a follower refuses writes', false, runOf(fault(5, 10), ['n1'], 'refused')],
  ['all nodes serve', false, runOf(fault(5, 10), [])],
  ['the fault is still active', false, runOf([isolate(5, 'n1')], ['n1'])],
  ['the fault has just been healed', false, runOf(fault(5, 29.5), ['n1'])],
])('if %s, a stopped trial is overdue and keeps its campaign from passing: %s', (_, expected, run) => {
  expect(isOverdue(run)).toBe(expected);
  const [item] = trialChecklist({ ...run, verdict: { checklist: [] } } as unknown as TestRun, {
    reason: 'stopped',
    wasHealthy: false,
  });
  expect(item?.obstacle === 'stall').toBe(expected);
});

it.each([
  ['main', false],
  ['recovery', true],
  ['final', true],
])('a trial that has just begun the phase %s, is overdue: %s', (value, expected) => {
  const { plan, history } = runOf([[30, 'phase', {}]], []);
  const ops = [...history].map((op) => (op.f === 'phase' ? { ...op, value } : op));
  expect(isOverdue({ plan, history: History.of(ops) })).toBe(expected);
});

it('a short wait is enough to finish a trial, but not to call it stalled', () => {
  const run = runOf(fault(5, 28), ['n1']);
  expect([isOverdue(run), isLongOverdue(run)]).toEqual([true, false]);
});

it.each([
  ['owes a write', nodes, { nodesAvailableWithMajority: nodes }, true],
  ['serves', ['n1'], { nodesAvailableWithMajority: nodes }, false],
  ['has promised nothing', nodes, {}, false],
])('whether a trial is stalled during a fault if the majority %s', (_, failing, declared, expected) => {
  const { plan, history } = runOf([isolate(5, 'n1')], failing);
  const run = { plan: { ...plan, ...declared }, history };
  expect([isOverdue(run), isLongOverdue(run)]).toEqual([expected, expected]);
});

it('says for how long a stopped trial had acknowledged no write, even during a fault', () => {
  const stalled = longStallMs(runOf([isolate(5, 'n1')], ['n1', 'n2', 'n3']));
  expect(Math.round((stalled ?? 0) / 1_000)).toBe(25);
  expect(longStallMs(runOf([isolate(5, 'n1')], ['n1']))).toBeUndefined();
});
