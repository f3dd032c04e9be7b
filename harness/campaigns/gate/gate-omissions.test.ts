import * as v from 'valibot';
import { expect, it } from 'vitest';
import { unchecked } from '../../../checkers/unchecked-item.ts';
import { checkSettings } from '../../verdict/checks/adapter/settings.ts';
import { sorted } from '../../verdict/outcomes/outcome.fixture.ts';
import { campaignOf, invalidTrial, plan, validTrial } from '../fuzz/campaign.fixture.ts';
import { missedOpeningShape } from '../fuzz/missed-opening.ts';
import { campaignDocument } from '../fuzz/reports/campaign-document.ts';
import { concludeGate } from './conclude-gate.ts';
import { attempt, gateOf, testCase } from './gate.fixture.ts';
import type { Gate } from './gate.ts';
import { gateJunit, gatePage, gateSummary, gateText } from './reports/formats.fixture.ts';
import { gateDocument } from './reports/gate-document.ts';
import { guaranteesOf } from './reports/guarantees.ts';

const valid = attempt('valid');
const notChecked = (gate: Gate): readonly string[] =>
  guaranteesOf(concludeGate(gate, '2026-01-02'))
    .filter(({ status }) => status === 'not checked')
    .map(({ name, detail }) => `${name}: ${detail}`);

it('lists the tests that the budget skipped', () => {
  const gate = gateOf(
    [
      [testCase('a'), valid],
      [testCase('b'), undefined],
    ],
    { ended: 'budget' },
  );
  expect(notChecked(gate)).toEqual(['1 more test: skipped by --budget: b']);
});

it('passes on the warnings of its tests', () => {
  const warnings = ['the adapter has no health check'];
  expect(concludeGate(gateOf([[testCase('a', { warnings }), valid]]), '2026-01-02').notes).toEqual(warnings);
});

it('lists the faults that neither fuzzing nor a test exercised', () => {
  const campaign = campaignOf([validTrial(1, { faults: ['kill', 'pause'], unusedFaults: ['pause'] })]);
  expect(notChecked(gateOf([], { fuzz: {}, campaign }))).toEqual([
    'Tests of the fault pause: tried, but never took effect',
    'Tests of the fault clock: not covered by this search',
  ]);
  const tested = (system: string) => [testCase('a', { system, faults: ['pause', 'clock'] }), valid] as const;
  expect(notChecked(gateOf([tested('my-store')], { fuzz: {}, campaign }))).toEqual([
    'Fuzzing with pause: tried, but never took effect',
  ]);
  expect(notChecked(gateOf([tested('other')], { fuzz: {}, campaign }))).toHaveLength(2);
});

it.each([gateText, gateSummary, gatePage])(
  'warns of a fault that fuzzing tried in vain, and passes (%#)',
  (format) => {
    const campaign = campaignOf([validTrial(1, { faults: ['kill', 'pause'], unusedFaults: ['pause'] })]);
    const verdict = concludeGate(gateOf([], { fuzz: {}, campaign }), '2026-01-02');
    const warning = 'Not checked: the fault pause (tried, but never took effect)';
    expect(verdict.conclusion).toBe('valid');
    expect(gateDocument(verdict, '.').warnings).toContain(warning);
    expect(format(verdict)).toContain('never took effect');
    expect(campaignDocument(campaign, '.').warnings).toContainEqual(
      expect.stringContaining('fuzzing with pause'),
    );
  },
);

it('lists what of the opening did not fit, as campaign.json stores it, and still passes', () => {
  const stored = '{"parts":["long outage"],"neededMs":240000}';
  const missedOpening = v.parse(missedOpeningShape, JSON.parse(stored));
  const campaign = campaignOf([validTrial(1, { faults: ['kill', 'pause', 'clock'] })], { missedOpening });
  const gate = gateOf([], { fuzz: {}, campaign });
  expect(notChecked(gate)).toEqual([
    expect.stringMatching(/opening's "long outage": .* --for 4m would cover/),
  ]);
  expect(concludeGate(gate, '2026-01-02').conclusion).toBe('valid');
});

it('a missing simulator hides no violation, and is named in the JUnit file', () => {
  const gate = gateOf(
    [
      [testCase('a'), attempt('violation')],
      [testCase('b'), undefined],
    ],
    { ended: 'budget', blockedBy: 'ptrace is denied' },
  );
  const verdict = concludeGate(gate, '2026-01-02');
  expect(verdict.sentence).toMatch(/^INVALID: .*1 invalid.*ptrace is denied/);
  expect(gateJunit(verdict)).toMatch(
    /<error [^>]*not run: the gate needs the simulator, which cannot run here\. Reason: ptrace is denied/,
  );
});

it('a gate without a simulator names its system first, and ends with the reason', () => {
  const gate = gateOf([], { fuzz: { system: './store.mjs' }, blockedBy: 'ptrace is denied; allow it' });
  expect(concludeGate(gate, '2026-01-02')).toMatchObject({
    sentence:
      'UNKNOWN: the gate needs the simulator, which cannot run here (system: ./store.mjs). Reason: ptrace is denied; allow it',
    reason: 'the gate needs the simulator, which cannot run here. Reason: ptrace is denied; allow it',
  });
});

it.each([gateText, gateSummary, gateJunit, gatePage])(
  'every format says what the gate left out (%#)',
  (format) => {
    const omissions = [
      unchecked({ level: 'warning', name: 'your own system', why: 'no adapter is configured' }),
    ] as const;
    const verdict = concludeGate(gateOf([[testCase('a'), valid]], { omissions }), '2026-01-02');
    expect(format(verdict)).toContain('Not checked: your own system (no adapter is configured)');
  },
);

it('what the gate left out is a skipped case in JUnit', () => {
  const omissions = [
    unchecked({ level: 'warning', kind: 'fault', name: 'power', why: 'it needs <root>' }),
  ] as const;
  const xml = gateJunit(concludeGate(gateOf([[testCase('a'), valid]], { omissions }), '2026-01-02'));
  expect(xml).toMatch(/<testsuites name="faultline" tests="2" failures="0" errors="0"/);
  expect(xml).toMatch(
    /<testcase [^>]*name="Tests of the fault power"[^>]*><skipped message="it needs &lt;root&gt;"/,
  );
});

it("the page counts the simulator's timed faults, and only it has the unmeasured functions", () => {
  const faults = { 'late-kind': 1, 'cut-at-handover': 0, 'cut-leader': 0 };
  const campaign = campaignOf([invalidTrial(1, 'stale-read', { faults: ['late-kind'] })], {
    plan: { ...plan, system: 'register' },
    exercised: { faults },
    functions: [
      { name: 'node', source: 'interpreter', groups: [] },
      { name: 'libz.so.1', source: 'symbols', groups: [] },
    ],
  });
  const verdict = concludeGate(gateOf([], { fuzz: {}, campaign }), '2026-01-02');
  expect(gateText(verdict)).not.toMatch(/late-kind|cut-at-handover|functions:/);
  expect(gatePage(verdict)).toContain('Not checked: 2 faults timed at Raft events');
  expect(gatePage(verdict)).toMatch(/not measured.*libz/s);
});

it('lists a setting unless a test that was given it has read it', () => {
  const { omissions } = sorted(checkSettings({ unreadSettings: ['size'], isPartial: false }));
  const { checklist } = sorted(checkSettings({ readSettings: ['size'], isPartial: false }));
  const unread = [testCase('a'), { ...valid, omissions }] as const;
  expect(notChecked(gateOf([unread, [testCase('b'), valid]]))).toEqual([expect.stringContaining("'size'")]);
  expect(notChecked(gateOf([unread, [testCase('b'), { ...valid, checklist }]]))).toEqual([]);
});

it.each([
  ['warning', 'valid', true],
  ['warning', 'unknown', true],
  ['warning', 'violation', false],
  ['detail', 'valid', false],
] as const)('a gap that is a %s stands beside the verdict %s: %s', (level, conclusion, isShown) => {
  const omissions = [unchecked({ level, name: 'zebras', why: 'none came' })] as const;
  const verdict = concludeGate(gateOf([[testCase('a'), attempt(conclusion)]], { omissions }), '2026-01-02');
  const [banner = '', sections = ''] = gatePage(verdict).split('</header>');
  for (const text of [gateText(verdict), gateSummary(verdict), banner])
    expect(text.includes('zebras')).toBe(isShown);
  expect(sections.includes('zebras')).toBe(!isShown);
});

it.each([
  ['register', ['laps'], ['Deletes of registers', 'Large values']],
  ['register', ['deletes', 'mixed-deletes'], ['Large values']],
  ['set', ['laps'], []],
] as const)('a test of %s with %j has not checked %j, which is a detail', (workload, additions, expected) => {
  const gate = gateOf([[testCase('a', { workload, additions }), valid]]);
  expect(notChecked(gate).map((line) => line.split(':')[0])).toEqual(expected);
  expect(gateText(concludeGate(gate, '2026-01-02'))).not.toContain('Warnings');
});
