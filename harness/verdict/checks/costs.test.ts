// What a run cost is part of its result, and more than the limit is a violation.

import { expect, it } from 'vitest';
import { join } from '../../../checkers/checker.ts';
import { awaitRecoveryCall, lapValue } from '../../../checkers/faults/liveness.ts';
import { done, fail, invoke, phase, scripted } from '../../../checkers/history/scripted-history.fixture.ts';
import type { CostLimits } from '../../api/run.ts';
import { costsOf } from './costs.ts';

const history = scripted(
  ...done(0, 'add', 1),
  ...done(1, 'add', 2),
  ...done(0, 'read'),
  invoke(1, 'read'),
  fail(1, 'read'),
);
const sent = { from: 'n0', to: 'n1', type: 'gossip', count: 6, duringFaults: 0 };

function costs(costLimits?: CostLimits, hasMessages = true, details: object = {}) {
  const checked = { validity: 'valid', summary: 'kept', details: { ...details } } as const;
  const parts = { set: checked };
  const messageCounts = hasMessages ? { messageCounts: [sent] } : {};
  const cost = costsOf(parts, history, { faults: [], ...messageCounts, ...(costLimits && { costLimits }) });
  return join({ ...parts, ...(cost && { costs: cost }) });
}

it('counts messages for each operation, and its latency', () => {
  expect(costs().parts?.['costs']).toMatchObject({
    validity: 'valid',
    details: { messagesPerOperation: 1.5, medianMs: 1, highestMs: 1, failed: 0.25 },
  });
  expect(costs(undefined, false).parts).not.toHaveProperty('costs');
});

it.each<[CostLimits, string]>([
  [{ messages: 1.5, medianMs: 1, highestMs: 1, failed: 0.25 }, 'valid'],
  [{ messages: 1.4 }, 'invalid'],
  [{ highestMs: 0.5 }, 'invalid'],
  [{ failed: 0 }, 'invalid'],
])('compares them with %o', (limits, validity) => {
  expect(costs(limits).validity).toBe(validity);
});

it('measures how long an element took to reach all nodes, if known', () => {
  const untilVisibleMs = { count: 2, p50: 300, max: 700 };
  expect(costs({ highestMs: 600 }, true, { untilVisibleMs }).summary).toContain(
    '700 ms, above the limit of 600 ms',
  );
});

it('does not pass a limit that was not measured', () => {
  expect(costs({ messages: 30 }, false).validity).toBe('unknown');
});

it('gives no latency for elements that never reached all nodes, and passes no limit on it', () => {
  const details = { untilVisibleMs: { count: 0, p50: 0, max: 0 }, unpropagated: 2 };
  const { summary, details: measured } = costs({}, true, details).parts?.['costs'] ?? {};
  expect(summary).toContain('elements missing from a final read: 2');
  expect(summary).not.toContain('latency');
  expect(measured).not.toHaveProperty('highestMs');
  expect(costs({ highestMs: 600 }, true, details).validity).toBe('unknown');
});

it('leaves the keys that are written once out', () => {
  const write = (key: string, type: 'ok' | 'fail') => [
    { ...invoke(0, 'write', 1), key },
    { ...invoke(0, 'write', 1), key, type, ...(type === 'fail' && { error: { code: 'refused' } }) },
  ];
  const plan = {
    faults: [],
    costLimits: { failed: 1 },
    concurrency: 1,
    rate: 1,
    lapCalls: ['write'],
    workload: 'register',
  };
  const failedIn = (...ops: ReturnType<typeof write>[]) =>
    costsOf({}, scripted(...ops.flat()), { ...plan, additions: ['write-once-keys'] })?.details;
  expect(failedIn(write('k1', 'ok'), write('k1000002', 'fail'))).toMatchObject({ failed: 0 });
  expect(failedIn(write('k1', 'fail'), write('k1000002', 'ok'))).toMatchObject({ failed: 1 });
  // A store that refuses both kinds of keys may be full, or broken.
  const full = [write('k1', 'ok'), write('k1000002', 'ok'), write('k1000003', 'fail'), write('k2', 'fail')];
  expect(failedIn(...full)).toMatchObject({ failed: 0.5 });
  // A stored run of 0.7.0 lists no additions.
  for (const recorded of [plan, { ...plan, additions: [], config: { faults: 'finding.json' } }])
    expect(costsOf({}, scripted(...full.flat()), recorded)?.details).toMatchObject({ failed: 0 });
});

it('lets the calls of laps lower a figure, but never raise it', () => {
  const failedRead = [invoke(1, 'read'), fail(1, 'read')];
  const lap = { process: 'nemesis', f: awaitRecoveryCall, value: lapValue } as const;
  const withLaps = scripted(
    ...phase('warm-up'),
    ...failedRead,
    ...done(0, 'add', 1),
    ...failedRead,
    ...phase('main'),
    ...done(0, 'add', 2),
    ...done(0, 'add', 3),
    { ...lap, type: 'invoke' },
    ...failedRead,
    { ...lap, type: 'info' },
  );
  // Events are a millisecond apart, and a lap of 48 calls takes two.
  const plan = { faults: [], costLimits: { failed: 1 }, concurrency: 1, rate: 24_000 };
  expect(costsOf({}, withLaps, { ...plan, lapCalls: ['read'] })?.details).toMatchObject({ failed: 0.25 });
  expect(costsOf({}, withLaps, plan)?.details).toMatchObject({ failed: 0.5 });
  const withGoodLap = scripted(...failedRead, { ...lap, type: 'invoke' }, ...done(0, 'add', 1), {
    ...lap,
    type: 'info',
  });
  expect(costsOf({}, withGoodLap, { ...plan, lapCalls: ['read'] })?.details).toMatchObject({ failed: 0.5 });
});
