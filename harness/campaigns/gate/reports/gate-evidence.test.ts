import { describe, expect, it } from 'vitest';
import { met, notShown, violated } from '../../../../checkers/checklist.ts';
import { unchecked } from '../../../../checkers/unchecked-item.ts';
import { failoverGoal } from '../../../verdict/names/goals.ts';
import { campaignOf, invalidTrial, validTrial } from '../../fuzz/campaign.fixture.ts';
import { campaignPage } from '../../fuzz/reports/formats.fixture.ts';
import { concludeGate } from '../conclude-gate.ts';
import { attempt, gateOf, testCase } from '../gate.fixture.ts';
import type { Gate } from '../gate.ts';
import { gateJunit, gatePage, gateSummary, gateText } from './formats.fixture.ts';
import { gateHeadline } from './gate-headline.ts';
import { guaranteesOf } from './guarantees.ts';

const linearizable = { kind: 'check', name: 'linearizable' } as const;

/** A valid run with 1,000 operations, of which 900 succeeded. Each kill hit n1. */
function runOf(nodes: number, faults: Record<string, number>) {
  const checklist = [
    met(linearizable, '', { count: 900, unit: 'checked-operations' }),
    met({ kind: 'node', name: 'n1' }, '', { count: faults['kill'] ?? 0, unit: 'restarts' }),
  ];
  return { checklist, extent: { nodes: [nodes], faults, operations: 1_000 } };
}

const test = (name: string, run: Parameters<typeof attempt>[1], system = 'my-store') =>
  [testCase(name, { system }), attempt('valid', run)] as const;
const concluded = (gate: Gate) => concludeGate(gate, '2026-05-01');
const rowsOf = (gate: Gate) =>
  guaranteesOf(concluded(gate)).map(({ name, status, detail }) => `${name} | ${status} | ${detail}`);

describe('a valid gate', () => {
  const undecided = { ...runOf(7, { kill: 50 }), checklist: [notShown(linearizable, 'no time')] };
  const campaign = campaignOf([
    validTrial(1, runOf(3, { kill: 2 })),
    validTrial(2, { ...runOf(3, { kill: 4, pause: 1 }), unusedFaults: ['pause'] }),
    validTrial(3, undecided),
  ]);
  const gate = gateOf([test('a', runOf(5, { partition: 3 }))], { fuzz: {}, campaign });

  it('adds up the tests and the trials that have a verdict', () => {
    expect(rowsOf(gate)).toEqual(
      expect.arrayContaining([
        'Linearizability | met | 2,700 successful operations checked',
        'Every node comes back | met | 6 restarts survived',
        'Fault kill takes effect | met | 6 faults injected',
      ]),
    );
    expect(gateHeadline(concluded(gate))).toBe(
      'my-store passed the gate (3 and 5 nodes, 9 faults, 3,000 operations)',
    );
  });

  it('has one total of operations, and leaves the checked ones to the details', () => {
    const verdict = concluded(gate);
    expect(gateText(verdict)).toContain('✓ Linearizability: held in 1 test and fuzzing\n');
    for (const format of [gateText, gateSummary]) expect(format(verdict)).not.toContain('2,700');
    expect(
      gatePage(verdict)
        .split('id="coverage"')
        .map((part) => part.includes('2,700')),
    ).toEqual([false, true]);
  });

  it('draws each kind of fault to scale, and only names the untested ones', () => {
    const page = gatePage(concluded(gate));
    const barOf = (fault: string) =>
      page.split('<li').find((row) => row.includes(`>${fault}<`) && row.includes('"track"'));
    expect(barOf('kill')).toContain('width="100.0%"');
    expect(barOf('partition')).toContain('width="50.0%"');
    for (const fault of ['pause', 'power']) expect(barOf(fault)).toBeUndefined();
    expect(page).toMatch(/Not checked: [^<]*pause[^<]*power/);
    expect(gateJunit(concluded(gate))).toContain('partition 3, kill 6');
  });
});

it('a guarantee with a count of zero is not checked, and the gate stays valid', () => {
  const gate = gateOf([test('a', runOf(3, { partition: 3 }))]);
  expect(rowsOf(gate)).toEqual([
    'Every node comes back | not checked | no node was seen to survive a restart',
    'Linearizability | met | 900 successful operations checked',
  ]);
  expect(concluded(gate).conclusion).toBe('valid');
});

it('a check that only had accepted violations is not met', () => {
  const violations = [{ signature: 'lost-write', sentence: 'lost', accepted: 'until 2027' }];
  const trial = invalidTrial(1, 'lost-write', { checklist: [violated(linearizable, 'lost')], violations });
  const gate = gateOf([], { fuzz: {}, campaign: campaignOf([trial]) });
  expect(rowsOf(gate)).toContain('Linearizability | not checked | it held in no run');
});

it.each([gateText, gateSummary, gateJunit, gatePage])(
  'every format says that there was one node (%#)',
  (format) => {
    const text = format(concluded(gateOf([test('a', runOf(1, { kill: 1 }))])));
    expect(text).toContain('(1 node, 1 fault, 1,000 operations)');
  },
);

it('a campaign alone says so too', () => {
  const page = campaignPage(campaignOf([validTrial(1, runOf(1, { kill: 1 }))]), 'out');
  expect(page).toContain('1 node, 1 fault, 1,000 operations');
});

it('what one system has shown does not count for another', () => {
  const full = runOf(3, { partition: 2, kill: 2 });
  const checklist = [...full.checklist, met(failoverGoal, '', { count: 2, unit: 'failovers' })];
  const omissions = [
    unchecked({ level: 'warning', name: 'failover', why: 'no leader', closedBy: failoverGoal }),
  ];
  const gate = gateOf([test('a', { ...full, checklist }, 'etcd'), test('b', { ...runOf(3, {}), omissions })]);
  expect(rowsOf(gate).filter((row) => !row.startsWith('Linearizability'))).toEqual([
    'Every node comes back (my-store) | not checked | no node was seen to survive a restart',
    'Failover (my-store) | not checked | no leader',
    'Every node comes back (etcd) | met | 2 restarts survived',
    'Failover (etcd) | met | 2 failovers completed',
  ]);
});

it('a gate with a test without counts claims no counts', () => {
  const stored = { checklist: [{ ...linearizable, status: 'met', detail: '' } as const] };
  const gate = gateOf([test('a', stored), test('b', runOf(1, { kill: 1 }))]);
  expect(rowsOf(gate)[0]).toBe('Linearizability | met | in 2 tests');
  expect(gateHeadline(concluded(gate))).toBe('my-store passed the gate');
});

it('the headline says if several nodes showed no replication', () => {
  const omissions = [unchecked({ level: 'warning', name: 'replication', why: 'r', isInHeadline: true })];
  expect(gateHeadline(concluded(gateOf([test('a', { ...runOf(3, { kill: 1 }), omissions })])))).toBe(
    'my-store passed the gate (3 nodes, 1 fault, 1,000 operations), which did not test replication',
  );
  const beside = (nodes: number) =>
    gateHeadline(concluded(gateOf([test('a', { ...runOf(3, {}), omissions }), test('b', runOf(nodes, {}))])));
  expect(beside(1)).toMatch(/did not test replication$/);
  expect(beside(3)).toMatch(/did not test replication in some runs$/);
});
