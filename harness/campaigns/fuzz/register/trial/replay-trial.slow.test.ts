import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readTrial, type SavedTrial } from '../../corpus.ts';
import { isSameRun, planReplay, whyInconclusive } from './replay-trial.ts';
import { resultOf, runInMemory, runTrial } from './run-trial.ts';
import { faultsIn } from './saved-faults.ts';

const example = (name: string) => readTrial(join(import.meta.dirname, 'testdata', `${name}.json`));

function withoutBug(saved: SavedTrial): SavedTrial {
  const { mutant: _, ...trial } = saved.trial;
  return { ...saved, trial };
}

async function replay(saved: SavedTrial) {
  const watched = planReplay(saved, undefined);
  const { run, digest } = resultOf(saved.trial, watched, await runInMemory(watched.plan));
  return { ...run.verdict, digest, doubt: whyInconclusive(saved, run.history) };
}

it('finds the saved violation again', async () => {
  expect(await replay(await example('with-faults'))).toMatchObject({ conclusion: 'violation' });
});

it('repeats the run of a trial from its listed faults, whatever the seed would draw', async () => {
  const saved = await example('with-faults');
  const { run, digest } = await runTrial(saved.trial);
  const trial = { ...saved.trial, nemesisIntervalMs: 900 };
  expect(isSameRun((await runTrial(trial)).digest, digest)).toBe(false);
  const listed = await replay({ ...saved, trial, faults: faultsIn(run.history) });
  expect(isSameRun(listed.digest, digest)).toBe(true);
});

it('never passes a trial with only a seed while its injected bug is there', async () => {
  const { faults: _, ...saved } = await example('with-faults');
  const trial = { ...saved.trial, nemesis: [], mutant: 'learner-keeps-vote' };
  expect(await replay({ ...saved, trial })).toMatchObject({ conclusion: 'unknown' });
});

it('passes only without its injected bug, and with all of its faults', async () => {
  const saved = await example('with-faults');
  const kill = { atMs: 1_000, f: 'kill', value: ['n1'], applied: true };
  const start = { atMs: 1_500, f: 'start', value: 'all', applied: true };
  const buggy = {
    ...saved,
    trial: { ...saved.trial, nemesis: ['kill'], mutant: 'learner-keeps-vote' },
    faults: [kill, start],
  };
  expect(await replay(withoutBug(buggy))).toMatchObject({ conclusion: 'valid', doubt: undefined });
  expect(await replay(buggy)).toMatchObject({
    conclusion: 'unknown',
    doubt: expect.stringContaining('still there'),
  });
  // The node is dead already.
  const missed = await replay(withoutBug({ ...buggy, faults: [kill, { ...kill, atMs: 1_200 }, start] }));
  expect(missed.conclusion).toBe('unknown');
  expect(missed.doubt).toBe('the trial did not get its saved faults: kill took effect 1 of 2 times');
  expect(missed.sentence).toContain(missed.doubt);
});
