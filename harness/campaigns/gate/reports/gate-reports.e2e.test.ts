import { describe, expect, it } from 'vitest';
import { asSentence } from '../../../../reports/model/violation/describe-violation.ts';
import { describeInBrowser } from '../../../../reports/testdata/opened-page.ts';
import { tableRows } from '../../../../reports/testdata/table-rows.ts';
import { concludeGate } from '../conclude-gate.ts';
import { attempt, gateOf, testCase } from '../gate.fixture.ts';
import type { Gate } from '../gate.ts';
import { annotations } from './annotations.ts';
import { gateJunit, gatePage, gateSummary, gateText } from './formats.fixture.ts';

const hostile = '</script><b>&"\u0000\ud800|`';
const gate: Gate = gateOf([
  [testCase('a'), attempt('valid', { folder: 'a/run' })],
  [
    testCase('b', { seed: 2, faults: ['partition', 'kill'] }),
    attempt('violation', {
      sentence: `INVALID: ${hostile}`,
      folder: 'b/run 1',
      violations: [
        { key: 'k1', sentence: 'stale read' },
        { key: 'k2', sentence: 'lost write on key k2' },
      ],
    }),
  ],
  [testCase('c', { seed: 3, system: 'a-system-with-quite-a-long-name' }), attempt('harness-failure')],
  [testCase('d', { seed: 4 }), undefined],
]);
const verdict = concludeGate(gate, '2026-05-01');

describe('junit.xml of a gate', () => {
  const namesIn = (xml: string) =>
    [...xml.matchAll(/<testcase (classname="[^"]+" name="[^"]+")/g)].map(([, name]) => name);

  it('has the same test cases whatever the results are', () => {
    const names = namesIn(gateJunit(verdict));
    const empty = { ...gate, results: {} };
    expect(names).toEqual(namesIn(gateJunit(concludeGate(empty, '2026-05-01'))));
    expect(new Set(names).size).toBe(4);
  });

  it('has distinct names for each workload of a test, and for repetitions', () => {
    const tests = [{ workload: 'set' }, { workload: 'queue' }, { workload: 'queue' }];
    const many = gateOf(tests.map((each, i) => [testCase(`c${i}`, { test: 'nightly', ...each }), undefined]));
    expect(new Set(namesIn(gateJunit(concludeGate(many, '2026-05-01')))).size).toBe(3);
  });

  it('skips what a budget left out', () => {
    const ended = { ...gate, ended: 'budget' } as const;
    expect(gateJunit(concludeGate(ended, '2026-05-01'))).toContain('<skipped message="skipped');
  });
});

it('the page links to the runs, and shows hostile text as text', () => {
  const page = gatePage(verdict);
  expect(page).toContain('href="b/run%201/report.html"');
  expect(page).not.toContain('<b>');
  // Only the page's own script.
  expect(page.match(/<script|<\/script/g)).toHaveLength(2);
});

it('all reports have a row for each test, and the files begin with the failed ones', () => {
  const seedsIn = (text: string) => [...new Set(text.match(/(?<=, seed )\d/g))].join();
  expect([gatePage(verdict), gateSummary(verdict), gateText(verdict)].map(seedsIn)).toEqual([
    '2,3,1,4',
    '2,3,1,4',
    '1,2,3',
  ]);
  expect(gateSummary(verdict)).toContain('| ❌ register, seed 2 | sim: partition, kill | invalid | 2 s |');
});

it('the page has the time of all runs and the repetitions', () => {
  const results = { ...gate.results, a: { attempts: [attempt('harness-failure'), attempt('valid')] } };
  const page = gatePage(concludeGate({ ...gate, results }, '2026-05-01'));
  const facts = [...page.matchAll(/<dt>(.*?)<\/dt><dd>(.*?)<\/dd>/g)].map(([, name, value]) => [name, value]);
  expect(facts).toEqual([
    ['Total run time', '6 s'],
    ['Retries after harness failures', '1'],
  ]);
});

it('the guarantees follow the tests, with each requirement and its status', () => {
  const policy = { requiredFaults: ['partition', 'clock'], minAvailability: 0.9, maxRecoveryMs: 500 };
  const strict = gateOf(
    [
      [testCase('a'), attempt('valid', { availability: 0.8, recoveryMs: 100 })],
      [testCase('b', { seed: 2 }), attempt('valid', { availability: 0.95, recoveryMs: 400 })],
    ],
    {
      policy: { ...policy, expectedViolations: [{ workload: 'set', reason: 'bug 7', until: '2027-01-01' }] },
    },
  );
  const concluded = concludeGate(strict, '2026-05-01');
  const page = gatePage(concluded);
  expect([...page.matchAll(/<section id="(\w+)"/g)].map(([, id]) => id)).toEqual([
    'tests',
    'guarantees',
    'coverage',
  ]);
  const rows = [
    ['Fault clock is tested', 'not met', 'no test with a verdict'],
    ['Availability is at least 90 %', 'not met', 'missed by 1 of 2 tests; worst: 80 %'],
    [
      'No violation other than the one expected until 2027-01-01 (bug 7)',
      'not checked',
      'no test with a verdict',
    ],
    ['Fault partition is tested', 'met', '2 tests with a verdict'],
    ['Recovery takes at most 500 ms', 'met', 'worst of 2 tests: 400 ms'],
  ];
  const shown = (caption: string) => tableRows(page, caption).map((row) => Object.values(row));
  const inPage = rows.map(([text, status, result = '']) => [text, status, asSentence(result)]);
  expect(shown('Guarantees')).toEqual(inPage.slice(0, 3));
  expect(shown('Items')).toContainEqual(inPage[3]);
  expect(shown('Guarantees: met')).toContainEqual(inPage[4]);
  expect(gateSummary(concluded)).toMatch(/the required fault clock.*below the required 90 %/s);
});

it('the summary has the verdict, the violation and its command', () => {
  const summary = gateSummary(verdict);
  expect(summary).toMatch(/^## ❌ INVALID: the built-in register has a violation.*\n\n4 tests: 1 invalid/);
  expect(summary).toContain('Repeat: `faultline test register --env sim --seed 1`');
  expect(summary).not.toContain('<b>');
});

it('the text fits 80 columns, except for paths and commands', () => {
  const lines = gateText(verdict, 'faultline-runs/gate/2026').split('\n');
  const long = lines.filter((line) => line.length > 80 && !/^ *(Report|Cause|Repeat): /.test(line));
  expect(long).toEqual([]);
  expect(lines.at(-2)).toBe('Report: faultline-runs/gate/2026/report.html');
});

it('a shard is never presented as the whole gate', () => {
  const part: Gate = {
    ...gateOf([
      [testCase('a'), attempt('valid')],
      [testCase('b'), undefined],
    ]),
    shard: { index: 1, count: 2 },
  };
  const passed = concludeGate(part, '2026-05-01');
  expect(annotations(passed)).toEqual([
    '::notice title=Faultline::VALID: part 1 of 2: 1 test: 1 valid (system: the built-in register)',
  ]);
  const reports = [gateText(passed, 'f'), gateSummary(passed), gatePage(passed), gateJunit(passed)];
  for (const report of reports) expect(report).toContain('part 1 of 2');
});

describe('annotations', () => {
  it('stay on one line each', () => {
    const lines = annotations(verdict);
    expect(lines).toHaveLength(2);
    expect(lines[0]).toMatch(/^::error title=register%2C sim%2C partition%2C kill%2C seed 2::INVALID: /);
    expect(lines.join('')).not.toContain('\n');
  });

  it('are limited to ten per level', () => {
    const many = gateOf(Array.from({ length: 30 }, (_, i) => [testCase(`c${i}`), attempt('violation')]));
    const lines = annotations(concludeGate(many, '2026-05-01'));
    expect(lines).toHaveLength(10);
    expect(lines.at(-1)).toContain('21 more are in the report');
  });
});

describeInBrowser('the reports of a gate in a browser', ({ emptyPage }) => {
  it('junit.xml is well-formed, with times, keys and one failure per violation', async () => {
    const page = await emptyPage();
    const [totals, ...cases] = await page.evaluate<readonly string[][]>(`(() => {
      const xml = new DOMParser().parseFromString(${JSON.stringify(gateJunit(verdict))}, 'application/xml');
      const of = (element, ...names) => names.map((name) => element.getAttribute(name));
      return [
        of(xml.documentElement, 'tests', 'failures', 'errors', 'time'),
        ...[...xml.querySelectorAll('testcase')].map((each) => [
          ...of(each, 'time'),
          ...[...each.children].flatMap((result) => [result.tagName, result.textContent]),
        ]),
      ];
    })()`);
    expect(totals).toEqual(['4', '1', '2', '4.500']);
    expect(cases.map(([time, result]) => [time, result])).toEqual([
      ['1.500', undefined],
      ['1.500', 'failure'],
      ['1.500', 'error'],
      ['0.000', 'error'],
    ]);
    expect(cases[1]?.[2]).toMatch(/<\/script><b>[^]*key k1: stale read\n- lost write on key k2[^]*--seed 1/);
  });

  it('the page fits a phone, and its policy allows its style', async () => {
    const page = await emptyPage();
    const complaints: string[] = [];
    page.on('console', (message) => complaints.push(message.text()));
    await page.setViewportSize({ width: 375, height: 700 });
    await page.setContent(gatePage(verdict));
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(375);
    expect(await page.locator('h1').textContent()).toBe(
      `the built-in register has a violation in a test with partition and kill faults: ${verdict.reason}`,
    );
    expect(complaints).toEqual([]);
  });
});
