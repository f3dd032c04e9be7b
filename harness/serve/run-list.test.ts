// The rows of `faultline serve` for gates and campaigns, compared with a count from the stored results.

import { mkdir, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { invalidTrial, plan, validTrial } from '../campaigns/fuzz/campaign.fixture.ts';
import { CampaignRecorder } from '../campaigns/fuzz/campaign-recorder.ts';
import type { TrialLine } from '../campaigns/fuzz/trial-line.ts';
import { attempt, gateOf, testCase } from '../campaigns/gate/gate.fixture.ts';
import type { Gate } from '../campaigns/gate/gate.ts';
import { writeGate } from '../campaigns/gate/gate-directory.ts';
import { finishGate } from '../campaigns/gate/run-gate.ts';
import { listedRows } from './follow-links.fixture.ts';

let root: string;
beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), 'faultline-serve-'));
});
afterEach(async () => {
  vi.useRealTimers();
  await rm(root, { recursive: true });
});

async function makeDirectory(id: string): Promise<string> {
  await mkdir(join(root, id), { recursive: true });
  return join(root, id);
}

const recorderIn = (id: string) => new CampaignRecorder(join(root, id), plan, { notes: [] });
const record = (recorder: CampaignRecorder, { run: _run, ...line }: TrialLine) =>
  recorder.record({ line }, line, false);

async function countTrials(id: string): Promise<{ readonly claim: string; readonly faults: string }> {
  const text = await readFile(join(root, id, 'trials.jsonl'), 'utf8');
  const lines = text.split('\n').flatMap((line) => (line === '' ? [] : (JSON.parse(line) as TrialLine)));
  const signatures = new Set(
    lines.flatMap(({ violations = [] }) => violations.map((each) => each.signature)),
  );
  const faults = new Set(lines.flatMap((line) => line.faults ?? []));
  return { claim: `${signatures.size} findings in ${lines.length} trials`, faults: [...faults].join(', ') };
}

it('a running campaign is listed with its trials so far, even if no further trial ends', async () => {
  using recorder = recorderIn('fuzz/1');
  expect(await listedRows(root)).toEqual([expect.stringMatching(/unfinished .* no faults tested yet$/)]);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  await record(recorder, invalidTrial(1, 'stale-read'));
  await record(recorder, invalidTrial(2, 'lost-write', { faults: ['pause'] }));
  await record(recorder, invalidTrial(3, 'lost-write'));
  await record(recorder, validTrial(4, { faults: ['clock'] }));
  vi.runOnlyPendingTimers();
  vi.useRealTimers();
  const { claim, faults } = await countTrials('fuzz/1');
  expect(await listedRows(root)).toEqual([
    expect.stringMatching(`invalid ${claim}.* still running.* sim · ${faults}$`),
  ]);
  recorder.writeEnded('finished');
  expect(await listedRows(root)).toEqual([expect.stringContaining(`invalid ${claim} my-store`)]);
});

it('a finding counts from its announcement on, and only once', async () => {
  using recorder = recorderIn('fuzz/1');
  const [first, second] = [invalidTrial(1, 'stale-read'), invalidTrial(2, 'lost-write')];
  for (const line of [second, first, first]) recorder.notice(line);
  expect(await listedRows(root)).toEqual([expect.stringContaining('invalid 2 findings in 2 trials')]);
  for (const line of [first, second]) {
    await record(recorder, line);
    recorder.notice(line);
    expect(await listedRows(root)).toEqual([expect.stringContaining('invalid 2 findings in 2 trials')]);
  }
});

const mutated = testCase('b', { words: ['test', '--mutant', 'stale-read'], environment: 'docker' });

async function countTests(id: string): Promise<string> {
  const { cells, results } = JSON.parse(await readFile(join(root, id, 'gate.json'), 'utf8')) as Gate;
  const conclusions = cells.map(({ name }) => results[name]?.attempts[0]?.conclusion);
  const count = (wanted?: string): number => conclusions.filter((each) => each === wanted).length;
  return `${cells.length} tests: ${count('violation')} invalid, ${count('valid')} valid, ${count()} not run`;
}

it('a gate is listed with its counts and its mutants, while it runs and when it has ended', async () => {
  const directory = await makeDirectory('gate/1');
  const gate = gateOf(
    [
      [testCase('a'), attempt('valid')],
      [mutated, attempt('violation')],
      [testCase('c'), attempt('valid')],
      [testCase('d', { faults: ['power'] }), undefined],
    ],
    { fuzz: { mutant: 'no-sync' } },
  );
  const facts = 'register, mutant stale-read,no-sync sim,docker · partition$';
  writeGate(directory, gate);
  const counts = await countTests('gate/1');
  expect(await listedRows(root)).toEqual([
    expect.stringMatching(`invalid ${counts}.* still running.* ${facts}`),
  ]);
  await finishGate(gate, directory);
  expect(await listedRows(root)).toEqual([
    expect.stringMatching(`invalid ${counts}(?!.*running).* ${facts}`),
  ]);
});

it('a running gate is never valid, and has the findings of its running campaign', async () => {
  const passed = [testCase('a'), attempt('valid')] as const;
  const directory = await makeDirectory('gate/1');
  writeGate(directory, gateOf([], { fuzz: {} }));
  expect(await listedRows(root)).toEqual([expect.stringContaining('unfinished the gate did not finish')]);
  writeGate(directory, gateOf([passed]));
  expect(await listedRows(root)).toEqual([expect.stringContaining('unfinished 1 test: 1 valid')]);
  writeGate(directory, gateOf([passed], { fuzz: {} }));
  using recorder = recorderIn('gate/1/fuzz');
  recorder.notice(invalidTrial(1, 'stale-read'));
  expect(await listedRows(root)).toEqual([expect.stringMatching(/invalid .*fuzzing: 1 finding in 1 trial/)]);
});

it.each(['docker', 'partition', 'stale-read', 'gate'])(
  'a search for %s finds the row with that word',
  async (word) => {
    writeGate(await makeDirectory('gate/1'), gateOf([[mutated, attempt('valid')]]));
    using _ = recorderIn('fuzz/1');
    expect(await listedRows(root, `text=${word}`)).toEqual([expect.stringContaining('gate/1')]);
  },
);
