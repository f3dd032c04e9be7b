// What a run cost is part of its result, and more than the limit is a violation.

import { expect, it } from 'vitest';
import { join } from '../../../checkers/checker.ts';
import { addedField, earlyTimeoutMark } from '../../../checkers/history/added-calls.ts';
import {
  done,
  fail,
  invoke,
  type ScriptedOp,
  scripted,
} from '../../../checkers/history/scripted-history.fixture.ts';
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

it('leaves out a call that timed out early', () => {
  const timeout = { ...fail(1, 'read'), ext: { [addedField]: earlyTimeoutMark } };
  const ops = scripted(...done(0, 'add', 1), invoke(1, 'read'), timeout);
  expect(costsOf({}, ops, { faults: [], costLimits: { failed: 0 } })?.validity).toBe('valid');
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

it('leaves out a cas that an added delete has made fail, until the key is written again', () => {
  const refusedCas = [
    invoke(0, 'cas', [1, 2]),
    { ...invoke(0, 'cas', [1, 2]), type: 'fail', error: { code: 'cas-mismatch' } },
  ] as const;
  const [deleting, deleted] = done(1, 'delete');
  const added = [{ ...deleting!, ext: { [addedField]: 'deletes' } }, deleted!];
  const failedIn = (...ops: ScriptedOp[]) =>
    costsOf({}, scripted(...ops), { faults: [], costLimits: { failed: 1 } })?.details;
  const write = done(0, 'write', 1);
  expect(failedIn(...write, ...added, ...refusedCas)).toMatchObject({ failed: 0 });
  expect(failedIn(...write, ...refusedCas, ...added)).toMatchObject({ failed: 0.5 });
  expect(failedIn(...added, ...write, ...refusedCas)).toMatchObject({ failed: 0.5 });
});
