import { mkdtempDisposable, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { budget, compose } from '../../../checkers/checker.ts';
import { History, type NewOp } from '../../../checkers/history/history.ts';
import { htmlReport } from '../../../reports/html/html-report.ts';
import { evidenceParagraphs } from '../../../reports/model/cause/evidence-lines.ts';
import { scriptedRun } from '../../../reports/testdata/scripted-run.ts';
import { runOf } from '../../../reports/testdata/synthetic-run.ts';
import { noEvidence } from '../../run-directory/explanation.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { crashChecker } from '../../verdict/checks/crashes/crash-checker.fixture.ts';
import { focused, mainViolation } from '../runner/main-violation.ts';
import { violationsIn } from '../runner/run-violation.ts';
import { withLogEvidence } from './evidence/log-evidence.ts';
import { kindsOfRun, violationSentence } from './finding-of-run.ts';
import { explainInexactRun } from './inexact/explain-inexact-run.ts';
import { endingAtViolation } from './rerun-config.ts';
import type { Rerunner } from './rerunner.ts';

const fault = (f: string, seconds: number, evidence: object) =>
  [
    { process: 'nemesis', type: 'invoke', f, time: seconds * 1e9 },
    { process: 'nemesis', type: 'info', f, time: seconds * 1e9, value: { status: 'applied', evidence } },
  ] as NewOp[];

/** n1 crashes at its restart after a power loss, and again after it has served a read. */
async function crashedTwice(continueAfter?: string[]): Promise<TestRun> {
  const history = History.of([
    ...fault('power-off', 1, { nodes: { n1: { lost: ['bytes 0–9 of data/log'] } } }),
    { process: 0, node: 'n1', type: 'invoke', f: 'read', time: 3e9 },
    { process: 0, node: 'n1', type: 'ok', f: 'read', time: 3e9 },
    ...fault('shrink', 5, { targets: ['n2'] }),
    ...fault('grow', 6, { targets: ['n2'] }),
  ]);
  const exits = [
    { node: 'n1', code: 2, signal: null, time: 2e9, lastWords: 'loading\npanic: torn' },
    { node: 'n1', code: 1, signal: null, time: 4e9, lastWords: 'Error: <new>\n    at apply (/srv/a.js:3:1)' },
  ];
  const result = await compose({ crashes: crashChecker(exits, ['n1']) }).check(history, budget({}));
  const config = { workload: 'register', ...(continueAfter && { continueAfter }) };
  return { ...runOf(history, { plan: { nodes: ['n1', 'n2'], config } }), result };
}

it('follows the new crash, and not the accepted one before it', async () => {
  const run = focused(await crashedTwice(['crash: panic: torn']));
  expect(violationSentence(run, false)).toContain('<new>');
  expect(kindsOfRun(run)).toEqual(['crash: Error in apply (a.js:3)']);
});

it('a rerun continues after all known violations but its own, whenever they were seen', async () => {
  const continueAfter = ['stale-read', 'crash: panic: torn', 'crash: Error in apply (a.js:3)'];
  const run = await crashedTwice(continueAfter);
  const configFor = (signature: string) =>
    endingAtViolation({ workload: 'register', continueAfter }, focused(run, signature));
  expect(configFor('crash: panic: torn').continueAfter).toEqual([
    'stale-read',
    'crash: Error in apply (a.js:3)',
  ]);
  expect(configFor('crash: Error in apply (a.js:3)').continueAfter).toEqual([
    'stale-read',
    'crash: panic: torn',
  ]);
});

it('a rerun continues after a known kind that also covers another violation', async () => {
  const config = { workload: 'register', continueAfter: ['crashes'] };
  expect(endingAtViolation(config, focused(await crashedTwice(), 'crash: panic: torn'))).toEqual(config);
});

it('reruns with other seeds fail fast only if the run has no other violation', async () => {
  const failsFast = async (run: TestRun): Promise<boolean> => {
    const tried = vi.fn<Rerunner['run']>().mockResolvedValue({ outcome: 'no violation' });
    const checker = { checker: 'linearizable', model: 'cas-register' } as const;
    await explainInexactRun(
      { ...run, plan: { ...run.plan, checker } },
      {
        rerunner: { run: tried, saveVariant: async () => 'faults.json' },
        config: { workload: 'register' },
        repeat: 1,
        signal: new AbortController().signal,
        onStep() {},
      },
    );
    return tried.mock.calls.some(([{ failFast }]) => failFast);
  };
  expect(await failsFast(await crashedTwice())).toBe(false);
  expect(await failsFast(await scriptedRun(['n1 write x 1', 'n1 read x 7']))).toBe(true);
});

it.each([
  ['goes on with the violation that repeats', ['crash: panic: torn'], 'crash: panic: torn'],
  ['follows no other violation without a fallback', [], undefined],
])('a search whose violation does not repeat %s', async (_, fallbacks, expected) => {
  const run = await crashedTwice();
  const exit = { node: 'n1', code: 2, signal: null, time: 2e9, lastWords: 'panic: torn' };
  const result = await compose({ crashes: crashChecker([exit], ['n1']) }).check(run.history, budget({}));
  const verdict = { ...run.verdict, conclusion: 'violation' } as const;
  await using directory = await mkdtempDisposable(join(tmpdir(), 'faultline-why-'));
  await writeFile(join(directory.path, 'run.json'), '{}');
  const rerun = {
    outcome: 'violation',
    directory: directory.path,
    run: { ...run, result, verdict },
  } as const;
  const answer = await explainInexactRun(focused(run, 'crash: Error in apply (a.js:3)'), {
    rerunner: { run: async () => rerun, saveVariant: async () => 'faults.json' },
    config: { workload: 'register' },
    repeat: 1,
    fallbacks,
    signal: new AbortController().signal,
    onStep() {},
  });
  expect([answer?.fallback, answer?.violation?.signature]).toEqual([expected, expected]);
});

it('follows the violation that is named, and lists the others for a wrong name', async () => {
  const run = await crashedTwice(['crashes']);
  for (const signature of ['crash: panic: torn', 'crash: Error in apply (a.js:3)'])
    expect(mainViolation(focused(run, signature))?.signature).toBe(signature);
  expect(() => focused(run, 'crash')).toThrow(/no violation "crash"; it has .*torn.*in apply/);
});

it('names the damaged files only if the node has not served since the power loss', async () => {
  expect(violationsIn(await crashedTwice()).map(({ sentence }) => sentence)).toEqual([
    'n1 crashed with exit code 2: panic: torn; the power loss at 1.0 s had dropped bytes 0–9 of data/log',
    'n1 crashed with exit code 1: Error: <new>',
  ]);
});

it("shows each crash's own stack, or else its log", async () => {
  const run = await crashedTwice();
  const evidence = await Promise.all(
    violationsIn(run).map((each) => withLogEvidence(noEvidence, run, each, 'run')),
  );
  expect(evidence.map((each) => evidenceParagraphs(each))).toMatchObject([
    [{ text: "n1's log before the crash:", items: ['  loading', '  panic: torn'] }],
    [{ text: 'n1 crashes. Its log has the stack.', items: ['  in apply at /srv/a.js:3'] }],
  ]);
});

it('marks both crashes and the membership changes in the chart', async () => {
  const page = String(htmlReport.render(await crashedTwice())[0]?.content);
  expect(page.match(/(?<=<title>)[^<]*, at about \d/g)).toEqual([
    'n1 crashed (panic: torn), at about 2',
    'n1 crashed (Error in apply (a.js:3)), at about 4',
    'n2 was removed, at about 5',
    'n2 was added, at about 6',
  ]);
});
