// What the page says first for each verdict, with results of the real checkers.

import { expect, it } from 'vitest';
import { budget, compose } from '../../checkers/checker.ts';
import { History } from '../../checkers/history/history.ts';
import type { Json } from '../../checkers/json.ts';
import { type BuiltInChecker, builtInChecker } from '../../checkers/registry.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { conclude } from '../../harness/verdict/conclude.ts';
import { describeInBrowser } from '../testdata/opened-page.ts';
import { runOf, staleRun, validRun } from '../testdata/synthetic-run.ts';
import { tableRows } from '../testdata/table-rows.ts';
import { htmlReport } from './html-report.ts';

type Op = Parameters<typeof History.of>[0] extends Iterable<infer Each> ? Each : never;

async function checked(ops: readonly Omit<Op, 'time'>[], spec: BuiltInChecker): Promise<TestRun> {
  const history = History.of(ops.map((op, i) => ({ ...op, time: i * 1e6 })));
  const own = builtInChecker(spec, { threads: 0 });
  const result = await compose(own === undefined ? {} : { own }).check(history, budget({}));
  const verdict = conclude({
    result,
    problems: [],
    interrupted: false,
    partial: false,
    operations: ops.length / 2,
  });
  return runOf(history, { result, verdict, plan: { faults: [] } });
}

function call(process: number, f: string, value: Json, type: 'ok' | 'fail' = 'ok', key = 'a b') {
  return [
    { type: 'invoke', process, f, key, ...(f !== 'read' && { value }) },
    { type, process, f, key, value },
  ] as const;
}

const register = { checker: 'linearizable', model: 'cas-register' } as const;
const pageOf = (run: TestRun): string => htmlReport.render(run)[0]?.content ?? '';
const textOf = (markup = ''): string => markup.replaceAll(/<[^>]+>/g, '');
const headerOf = (run: TestRun): string => textOf(/<header.*<\/header>/s.exec(pageOf(run))?.[0]);
const openSections = (run: TestRun): string[] =>
  [...pageOf(run).matchAll(/<h2 id="(\w+)-title"><a/g)].map(([, id = '']) => id);

it('an unknown run is inconclusive, and its header has the reason, advice and the faults that never applied', () => {
  const sentence = 'UNKNOWN: kill was never attempted (0 operations recorded)';
  const verdict = {
    conclusion: 'unknown',
    sentence,
    reason: 'kill was never attempted',
    checklist: [],
    partial: false,
    advice: ['use a longer --time-limit'],
  } as const;
  const header = headerOf(runOf(History.of([]), { conclusion: 'unknown', verdict }));
  expect(header).toContain('Inconclusive: kill was never attempted');
  expect(header).toContain('To get a verdict: Use a longer --time-limit.');
  expect(header).toContain('Requested but never applied: partition');
  expect(headerOf(validRun())).not.toContain('never applied');
});

it('a valid run leads with the nodes, performance and its command', () => {
  const watched = { leaders: [{ time: 0, wallMs: 0, node: 'n1', term: 1 }], logs: [] };
  expect(openSections({ ...validRun(), watched })).toEqual([
    'nodes',
    'performance',
    'reproduce',
    'timeline',
    'faults',
  ]);
  expect(openSections(staleRun())[0]).toBe('violation');
});

it('the page explains why fewer operations were checked than recorded', async () => {
  const ops = [
    ...call(0, 'write', 1),
    ...call(0, 'write', 2, 'fail'),
    ...call(0, 'write', 3, 'fail', 'c'),
    ...call(0, 'read', 1),
  ];
  expect(htmlReport.render(await checked(ops, register))[0]?.content).toContain(
    'Of the 4 operations, 2 failed without effect and need no check. 1 key had no result to check.',
  );
  expect(htmlReport.render(await checked(call(0, 'write', 1), register))[0]?.content).not.toContain(
    'need no check',
  );
});

it('a simulated run has its real date', () => {
  const run = {
    ...runOf(History.of([]), { plan: { environment: 'sim' } }),
    madeAt: '2027-01-02T03:04:05.678Z',
  };
  expect(headerOf(run)).toContain('2027-01-02 03:04:05 UTC (simulated date 2026-03-14)');
});

it('a cycle has labeled edges and marked micro-operations, and the isolation levels are a table', async () => {
  const first = [
    ['r', 'x', []],
    ['r', 'z', []],
    ['append', 'y', 1],
  ];
  const second = [
    ['r', 'y', []],
    ['append', 'x', 2],
    ['append', 'w', 3],
  ];
  const ops = (['invoke', 'ok'] as const).flatMap((type) =>
    [first, second].map((value, process) => ({ type, process, f: 'txn', value })),
  );
  const page = pageOf(await checked(ops, { checker: 'transactions' }));
  expect([...page.matchAll(/class="dependency (\w+)"/g)].map(([, kind]) => kind)).toEqual(['rw', 'rw']);
  const marked = [...page.matchAll(/<mark.*?<code>(.*?)<\/code>/g)].map(([, text = '']) => text);
  expect(marked.sort()).toEqual(['append x 2', 'append y 1', 'r x []', 'r y []']);
  const levels = Object.fromEntries(
    tableRows(page, 'Isolation levels').map(({ Level, Verdict }) => [Level, Verdict]),
  );
  expect(levels).toMatchObject({ Serializable: 'invalid', 'Snapshot isolation': 'valid' });
});

describeInBrowser('a violation in a browser', ({ open }) => {
  it('links to the view of its key, with linearization points and the state on hover', async () => {
    const ops = [
      ...call(0, 'write', 1),
      ...call(3, 'write', 9, 'ok', 'c'),
      ...call(1, 'write', 2),
      ...call(2, 'read', 1),
    ];
    const { page, incidents } = await open(await checked(ops, register));
    // The diagram has the write of the stale value, too.
    expect(await page.locator('#violation .on-wide svg a').allTextContents()).toEqual([
      'operation 1',
      'operation 3',
      'operation 4',
    ]);
    await page.getByRole('link', { name: 'Show in the timeline' }).click();
    const state = page.locator('#key-state');
    await expect
      .poll(() => state.innerText())
      .toMatch(/^Operation 4,.*Cannot be linearized. State at its completion: 2$/s);
    expect(await page.locator('#key-view [data-op]').count()).toBe(3);
    expect(await page.locator('#key-view [data-points]').getAttribute('data-points')).toBe('2');
    await page.locator('#key-view [data-op="2"]').hover();
    await expect.poll(() => state.innerText()).toContain('State before: 1. State after: 2');
    await page.locator('#explorer-key').selectOption({ label: 'all keys' });
    await expect.poll(() => page.locator('#explorer-timeline [data-op]:visible').count()).toBeGreaterThan(0);
    await page.locator('#violation li a', { hasText: /^1$/ }).first().click();
    await expect.poll(() => page.locator('#key-view').isVisible()).toBe(true);
    expect(incidents).toEqual([]);
    await page.close();
  });
});

it('warns in the header of a valid run if few operations got an answer', async () => {
  const header = async (failures: number) => {
    const types = ['ok', 'ok', ...Array<'fail'>(failures).fill('fail')] as const;
    const write = { process: 0, f: 'write', key: 'k', value: 1 };
    const read = { process: 0, f: 'read', key: 'k' };
    const ops = types.flatMap((type, i) =>
      i === 1
        ? [
            { ...read, type: 'invoke' as const },
            { ...read, type, value: 1 },
          ]
        : [
            { ...write, type: 'invoke' as const },
            { ...write, type },
          ],
    );
    const [page] = htmlReport.render(await checked(ops, { checker: 'linearizable', model: 'register' }));
    return /<header.*<\/header>/s.exec(String(page?.content))?.[0];
  };
  expect(await header(6)).toContain('Only 2 of 8 operations got an answer');
  expect(await header(2)).not.toContain('got an answer');
});
