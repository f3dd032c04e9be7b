// The rows of a gate about recovery and failover.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { type Checklist, met } from '../../../../checkers/checklist.ts';
import { liveness, recoveryGoal } from '../../../../checkers/faults/liveness.ts';
import { type ItemEvidence, oneRun } from '../../../../checkers/item-evidence.ts';
import { failoverGoal } from '../../../verdict/names.ts';
import { campaignOf, validTrial } from '../../fuzz/campaign.fixture.ts';
import { concludeGate } from '../conclude-gate.ts';
import { attempt, gateOf, testCase } from '../gate.fixture.ts';
import type { Gate } from '../gate.ts';
import { readGate } from '../gate-directory.ts';
import { gatePage, gateSummary, gateText } from './formats.fixture.ts';
import { guaranteesOf } from './guarantees.ts';

const recovery = (times: Partial<ItemEvidence>) =>
  met(recoveryGoal, 'served', { count: 2, unit: 'heals', ...times });
const failover = (longestMs: number) => met(failoverGoal, 'n2', { count: 1, unit: 'failovers', longestMs });
const passed = (name: string, checklist: Checklist) =>
  [testCase(name, { system: 'my-store' }), attempt('valid', { checklist })] as const;
const concluded = (gate: Gate) => concludeGate(gate, '2026-05-01');
const reportsOf = (gate: Gate) =>
  [gateText, gateSummary, gatePage].map((format) => format(concluded(gate)).replaceAll(/\s+/g, ' '));

it('every report has the longest times of all tests and trials', () => {
  const campaign = campaignOf([
    validTrial(1, { checklist: [recovery({ longestMs: 10, longestOutageMs: 20 }), failover(100)] }),
    validTrial(2, { checklist: [recovery({ longestMs: 30_000, longestOutageMs: 31_000 })] }),
  ]);
  const tests = [
    passed('a', [recovery({ longestMs: 400, longestOutageMs: 42_000 }), failover(700)]),
    passed('b', [recovery({ longestMs: 500, longestOutageMs: 900 }), failover(1_200)]),
  ];
  for (const report of reportsOf(gateOf(tests, { fuzz: {}, campaign }))) {
    expect(report).toContain('eld in 2 tests and fuzzing; longest recovery 30 s; longest outage 42 s');
    expect(report).toContain('3 failovers completed; longest failover 1.2 s');
  }
});

it('a gate has no longest time if one of its tests did not measure it', () => {
  const timed = passed('a', [recovery({ longestMs: 400, longestOutageMs: 900 })]);
  expect(reportsOf(gateOf([timed, passed('b', [recovery({})])])).join()).not.toMatch(/longest/);
  const withoutFaults = passed('b', [recovery({ count: 0 })]);
  expect(reportsOf(gateOf([timed, withoutFaults]))[0]).toContain('1 of 2 tests; longest recovery 400 ms');
});

it.each([
  ['counted-gate', false],
  ['timed-gate', true],
])('the stored %s has its times, if it measured them', async (name, isTimed) => {
  const gate = await readGate(join(import.meta.dirname, '..', 'testdata', name));
  for (const report of reportsOf(gate)) {
    expect(report).toContain('Recovery after faults');
    expect(/longest recovery \d/.test(report)).toBe(isTimed);
  }
});

it('a node that another has replaced adds no second row for recovery', () => {
  const replaced = met({ kind: 'check', name: liveness }, 'n1 never served again', oneRun);
  const rows = guaranteesOf(concluded(gateOf([passed('a', [replaced, recovery({})])])));
  expect(rows).toMatchObject([{ name: 'Recovery after faults', status: 'met', detail: '2 faults healed' }]);
});
