import { describe, expect, it } from 'vitest';
import { type Checklist, met, notShown, violated } from '../../../../checkers/checklist.ts';
import { excused, faultOutage } from '../../../../checkers/excused-event.ts';
import { oneRun } from '../../../../checkers/item-evidence.ts';
import { unchecked } from '../../../../checkers/unchecked-item.ts';
import { tableRows } from '../../../../reports/testdata/table-rows.ts';
import { campaignOf, invalidTrial, validTrial } from '../../fuzz/campaign.fixture.ts';
import { campaignPage } from '../../fuzz/reports/formats.fixture.ts';
import { concludeGate } from '../conclude-gate.ts';
import { attempt, gateOf, testCase } from '../gate.fixture.ts';
import type { Gate } from '../gate.ts';
import { mergedGate } from '../merge-gates.ts';
import { gateJunit, gatePage, gateSummary, gateText } from './formats.fixture.ts';
import { gateAdvice } from './gate-advice.ts';
import { gateHeadline } from './gate-headline.ts';
import { guaranteesOf } from './guarantees.ts';

const linearizable = { kind: 'check', name: 'linearizable' } as const;
const noCrash = met({ kind: 'check', name: 'crashes' }, 'no crashes', oneRun);
const held: Checklist = [met(linearizable, '5 keys', oneRun), noCrash];
const lost: Checklist = [violated(linearizable, 'k1 was lost'), noCrash];
const commits = ['1a2b3c4d5e6f'];
const test = (name: string) => testCase(name, { system: 'my-store' });
const passed = [test('a'), attempt('valid', { checklist: held })] as const;
const failed = [
  test('b'),
  attempt('violation', { checklist: lost, violations: [{ shape: 'lost-write', sentence: 'k1 was lost' }] }),
] as const;
const concluded = (gate: Gate) => concludeGate(gate, '2026-05-01');
const rowsOf = (gate: Gate) =>
  guaranteesOf(concluded(gate)).map(({ name, status, detail }) => `${name} | ${status} | ${detail}`);

const campaign = campaignOf([
  validTrial(1, { checklist: held }),
  invalidTrial(2, 'lost-write', { checklist: lost, faults: ['power'] }),
]);
const fuzzed = gateOf([passed], { fuzz: {}, campaign, commits });

describe('the guarantees of a gate', () => {
  it('have one row each, which one violation decides', () => {
    expect(rowsOf(gateOf([passed, failed]))).toEqual([
      'Linearizability | violated | in 1 of 2 tests: k1 was lost',
      'No crashes | met | 2 runs completed',
    ]);
    expect(rowsOf(fuzzed).filter((row) => !row.includes('| met |'))).toEqual([
      'Linearizability | violated | in fuzzing: k1 was lost (see runs/seed-2)',
      'Tests of the faults pause and clock | not checked | not covered by this search',
    ]);
  });

  it('do not call an accepted violation met', () => {
    const expectedViolations = [{ signature: 'lost-write', reason: 'bug 7', until: '2027-01-01' }];
    const gate = gateOf([passed, failed], { policy: { expectedViolations } });
    expect(rowsOf(gate)[0]).toMatch(/^Linearizability \| accepted \| in 1 of 2 tests/);
    expect(gateHeadline(concluded(gate))).toBe('my-store passed the gate, with known violations');
  });

  it('count a test that did not run, unless the budget left it out', () => {
    const tests = [passed, [test('b'), undefined]] as const;
    expect(rowsOf(gateOf(tests))[0]).toBe('Every run completes | not shown | in 1 test: not run');
    expect(rowsOf(gateOf(tests, { ended: 'budget' })).join()).not.toContain('not shown');
  });

  it('are not met by a system that did not start', () => {
    const failure = notShown({ kind: 'run', name: 'harness' }, 'n1 was not ready', 'harness-failure');
    const checklist = [notShown(linearizable, 'nothing to check'), noCrash, failure];
    expect(rowsOf(gateOf([[test('a'), attempt('harness-failure', { checklist })]]))).toEqual([
      'Every run completes | not shown | in 1 test: the harness failed',
    ]);
  });

  it("have the same names on a campaign's page, whose headline says what broke", () => {
    const page = campaignPage(campaign, 'out');
    expect(page).toContain('loses writes after a power loss');
    expect(page).toContain('Linearizability');
    expect(page).not.toContain('Check: ');
  });

  it('are only on the page if the gate has failed', () => {
    const verdict = concluded(gateOf([passed, failed]));
    expect(gateText(verdict)).not.toContain('Guarantees');
    expect(tableRows(gatePage(verdict), 'Guarantees')).toMatchObject([
      { Guarantee: 'Linearizability', Status: 'violated' },
    ]);
  });

  it('begin with what held if the gate is valid, and count its outages in one line', () => {
    const outage = (faults: string) => {
      const sentence = `no operation succeeded during ${faults} faults`;
      return excused({
        excuse: faultOutage,
        level: 'detail',
        signature: sentence,
        sentence,
        reason: 'it may',
        count: 2,
      });
    };
    const outages = [outage('kill'), outage('pause')];
    const omissions = [
      unchecked({ level: 'warning', kind: 'fault', name: 'power', why: 'no time' }),
    ] as const;
    const verdict = concluded(
      gateOf([[test('a'), attempt('valid', { checklist: held, excused: outages })]], { omissions }),
    );
    expect(tableRows(gatePage(verdict), 'Guarantees').map(({ Status }) => Status)).toEqual(['met', 'met']);
    expect(gatePage(verdict)).toContain('4 outages during faults');
    expect(gateText(verdict)).toMatch(/\n\nGuarantees:\n {2}✓ Linearizability/);
  });

  it('are about the system, unless the tests did not cover what they had to', () => {
    const kill = { kind: 'fault', name: 'kill' } as const;
    const pageWith = (item: Checklist[number]) =>
      gatePage(concluded(gateOf([[test('a'), attempt('valid', { checklist: [...held, item] })]])));
    const covered = pageWith(met(kill, 'applied', oneRun));
    expect(tableRows(covered, 'Guarantees').map(({ Guarantee }) => Guarantee)).toEqual([
      'Linearizability',
      'No crashes',
    ]);
    expect(tableRows(covered, 'Items')).toMatchObject([{ Item: 'Fault kill takes effect' }]);
    expect(tableRows(pageWith(notShown(kill, 'never')), 'Guarantees')).toMatchObject([
      { Guarantee: 'Fault kill takes effect', Status: 'not shown' },
    ]);
  });

  it('list a missing failover once, as not checked, with its names as code', () => {
    const reason = 'add `leads` to the adapter';
    const omissions = [unchecked({ level: 'warning', name: 'failover', why: reason })];
    const run = attempt('valid', { checklist: held, omissions });
    const verdict = concluded(
      gateOf([
        [test('a'), run],
        [test('b'), run],
      ]),
    );
    expect(gateText(verdict).match(/.*leads.*/g)).toEqual([`  - Not checked: failover (${reason})`]);
    expect(gateSummary(verdict)).toContain(reason);
    expect(gatePage(verdict)).toContain('add <code><bdi>leads</bdi></code> to the adapter');
    expect(gatePage(verdict)).not.toContain('Excused');
  });
});

describe('the headline of a gate', () => {
  it('does not call writes lost that were only missing', () => {
    const violations = [
      { shape: 'stale-read', suspectedLoss: 'lost-write', sentence: 'missing write on key k1' },
    ];
    const gate = gateOf([[test('b'), attempt('violation', { checklist: lost, violations })]]);
    expect(gateHeadline(concluded(gate))).toContain('my-store is missing writes');
  });

  it('names the system, the commit and what broke', () => {
    expect(gateHeadline(concluded(fuzzed))).toBe('my-store at 1a2b3c4 loses writes after a power loss');
    expect(gateHeadline(concluded(gateOf([passed], { commits })))).toBe(
      'my-store at 1a2b3c4 passed the gate',
    );
  });

  it("names the built-in register's commit only in Faultline's own checkout", () => {
    const gate = gateOf([[{ ...passed[0], system: 'register' }, passed[1]]], { commits });
    expect(gateHeadline(concluded(gate))).not.toContain('1a2b3c4');
    const own = mergedGate([['a', { ...gate, isOwnCheckout: true }]]);
    expect(gateHeadline(concluded(own))).toContain('register at 1a2b3c4 passed');
  });

  it('names every commit of merged shards, and none if one is unknown', () => {
    const headline = (other: Partial<Gate>) =>
      gateHeadline(
        concluded(
          mergedGate([
            ['a', gateOf([passed], { commits })],
            ['b', gateOf([passed], other)],
          ]),
        ),
      );
    expect(headline({ commits: ['fedcba987654 with uncommitted changes'] })).toBe(
      'my-store at 1a2b3c4 and fedcba9 with uncommitted changes passed the gate',
    );
    expect(headline({})).toBe('my-store passed the gate');
  });
});

it.each(['valid', 'violation', 'unknown'] as const)(
  'every file names the commit of a gate that is %s',
  (conclusion) => {
    const commit = 'fedcba987654 with uncommitted changes';
    const verdict = concluded(gateOf([[test('a'), attempt(conclusion)]], { commits: [commit] }));
    expect(gatePage(verdict)).toContain(commit);
    expect(gateSummary(verdict)).toContain(commit);
    expect(gateJunit(verdict)).toContain(`<property name="commit" value="${commit}"/>`);
  },
);

it('an unknown gate says what to change, and a decided one does not', () => {
  const checklist = [notShown({ kind: 'fault', name: 'kill' }, 'kill was never attempted')];
  const few = campaignOf([validTrial(1)], { plan: { ...campaign.plan, minTrials: 10 } });
  const gate = gateOf([[test('a'), attempt('unknown', { checklist, advice: 'use a longer --time-limit' })]], {
    fuzz: {},
    campaign: few,
  });
  const verdict = concluded(gate);
  expect(gateHeadline(verdict)).toBe('1 of 1 test reached no verdict');
  expect(gateHeadline(concluded({ ...fuzzed, campaign: few }))).toBe(
    'fuzzing finished 1 of the 10 required trials',
  );
  expect(gateAdvice(verdict)).toEqual([
    'use a longer --time-limit',
    'fuzz for longer with "faultline gate --resume --fuzz DURATION", or lower --min-trials',
  ]);
  expect(/<header.*<\/header>/s.exec(gatePage(verdict))?.[0]).toContain('lower --min-trials');
  expect(gateAdvice(concluded(fuzzed))).toEqual([]);
});

it('many failed tests hide no finding of the campaign', () => {
  const tests = Array.from({ length: 9 }, (_, i) => [test(`t${i}`), failed[1]] as const);
  expect(gateText(concluded(gateOf(tests, { fuzz: {}, campaign })))).toMatch(
    /4 more in the report.*Finding lost-write/s,
  );
});
