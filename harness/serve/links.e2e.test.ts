// Follows every link of each kind of result, running and finished. The tests of `cluster`, `why`, `keep` and `merge` check their own links.

import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { invalidTrial } from '../campaigns/fuzz/campaign.fixture.ts';
import { fuzzOptionsFromFlags } from '../campaigns/fuzz/fuzz-options.ts';
import type { PlannedTrial } from '../campaigns/fuzz/fuzz-target.ts';
import { prepareCampaign, runCampaign } from '../campaigns/fuzz/run-campaign.ts';
import { gateOf, testCase } from '../campaigns/gate/gate.fixture.ts';
import { runGate } from '../campaigns/gate/run-gate.ts';
import { runScorecard } from '../campaigns/scorecard/run-scorecard.ts';
import { scorecardFormat } from '../campaigns/scorecard/scorecard.ts';
import { type CommandDirectory, commandDirectory } from '../cli/end-to-end/tool-in-process.fixture.ts';
import { createSeriesDirectory } from '../run-directory/series-directory.ts';
import { StatusLine } from '../terminal/status-line.ts';
import { followLinks, listedRows } from './follow-links.fixture.ts';

let place: CommandDirectory;
let root: string;
beforeEach(async () => {
  place = await commandDirectory();
  root = join(place.path, 'faultline-runs');
});
afterEach(() => place[Symbol.asyncDispose]());

const small = [
  'test',
  'register',
  '--env=sim',
  '--seed=1',
  '--nodes=3',
  '--nemesis=none',
  '--time-limit=1s',
  '--rate=20',
];
const storedRun = join(import.meta.dirname, '../verdict/testdata/majority-run');
const signal = new AbortController().signal;

it('a test, and its history as a checked file', async () => {
  await place.start(...small);
  await place.start(
    'check',
    'faultline-runs/latest/history.jsonl',
    '--model=cas-register',
    '--report=faultline-runs/latest/checked.html',
  );
  expect(await readFile(join(root, 'latest/checked.html'), 'utf8')).toContain('<a href="#');
  expect(await followLinks(root)).toEqual({ dead: [], back: [] });
});

it('a test that is running, alone or in a gate', async () => {
  const described = JSON.parse(await readFile(join(storedRun, 'run.json'), 'utf8')) as object;
  for (const id of ['register/1', 'gate/1/a/1']) {
    await cp(storedRun, join(root, id), { recursive: true });
    await writeFile(join(root, id, 'run.json'), JSON.stringify({ ...described, verdict: undefined }));
  }
  expect(await listedRows(root)).toEqual([expect.stringContaining('live unfinished')]);
  expect(await followLinks(root)).toEqual({ dead: [], back: [] });
});

it('a repetition', async () => {
  await place.start(...small, '--repeat=1');
  expect(await followLinks(root)).toEqual({ dead: [], back: ['repeat/TIME/run-1/TIME → repeat/TIME'] });
});

/** Runs a campaign whose only trial has a stored run. `whileSaving` is called when its finding is announced, and not yet recorded. */
async function runOneTrial(directory: string, whileSaving: () => Promise<void>) {
  await using prepared = await prepareCampaign(
    fuzzOptionsFromFlags({ seeds: '1..1', corpus: join(place.path, 'corpus') }),
    [],
  );
  const { run: _, ...line } = invalidTrial(1, 'stale-read');
  const saveRun = async (to: string): Promise<void> => {
    await whileSaving();
    await cp(storedRun, to, { recursive: true });
    await place.start('report', to);
  };
  const trial: PlannedTrial = {
    seed: 1,
    features: [],
    run: async () => ({ line, saveRun, async [Symbol.asyncDispose]() {} }),
  };
  const target = { ...prepared.target, start: async () => ({ corpus: [], draw: () => trial }) };
  using status = new StatusLine();
  return await runCampaign({ ...prepared, target }, directory, { signal, status });
}

it('a campaign', async () => {
  const directory = await createSeriesDirectory(root, 'fuzz', new Date());
  await runOneTrial(directory, async () => {
    expect(await listedRows(root)).toEqual([expect.stringContaining('invalid 1 finding in 1 trial')]);
    expect(await followLinks(root)).toEqual({ dead: [], back: [] });
  });
  expect(await followLinks(root)).toEqual({ dead: [], back: ['fuzz/TIME/runs/seed-1 → fuzz/TIME'] });
  const page = await readFile(join(directory, 'report.html'), 'utf8');
  const unfolded = page.replaceAll(/<details[\s\S]*?<\/details>/g, '');
  expect(unfolded).toContain('href="runs/seed-1/report.html"');
});

it('a gate with a campaign', async () => {
  const directory = await createSeriesDirectory(root, 'gate', new Date());
  const back = ['gate/TIME/a/TIME → gate/TIME', 'gate/TIME/fuzz → gate/TIME'];
  const whileRunning = async (): Promise<void> => {
    expect(await followLinks(root)).toEqual({ dead: [], back });
    const page = await readFile(join(directory, 'report.html'), 'utf8');
    expect(page).toContain('No verdict yet on the gate');
    expect(page).toContain('1 test: 1 valid; the gate did not finish');
  };
  await runGate(gateOf([[testCase('a', { words: small }), undefined]], { fuzz: {} }), directory, {
    budgetMs: Infinity,
    retries: 0,
    untilFailure: false,
    signal,
    onNote() {},
    onTestEnd() {},
    campaign: { timeLimitMs: 1, run: () => runOneTrial(join(directory, 'fuzz'), whileRunning) },
  });
  back.push('gate/TIME/fuzz/runs/seed-1 → gate/TIME/fuzz');
  expect(await followLinks(root)).toEqual({ dead: [], back });
});

it('a scorecard that was stopped in its first experiment', async () => {
  const startedAt = new Date();
  const stop = new AbortController();
  const setting = { system: 'register', environment: 'sim', seed: 1, nodes: 3 };
  await runScorecard(
    { format: scorecardFormat, startedAt: startedAt.toISOString(), setting, isShort: true, rows: [] },
    {
      directory: await createSeriesDirectory(root, 'scorecard', startedAt),
      signal: stop.signal,
      say() {},
      onStart() {},
      onRow() {},
      onEnvironment: () => stop.abort(),
    },
  );
  const back = [expect.stringMatching(/^scorecard\/TIME\/.+ → scorecard\/TIME$/)];
  expect(await followLinks(root)).toEqual({ dead: [], back });
});
