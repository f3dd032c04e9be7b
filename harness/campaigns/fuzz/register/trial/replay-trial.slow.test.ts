import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readTrial, type SavedTrial } from '../../corpus.ts';
import { isSameRun, planReplay, whyInconclusive } from './replay-trial.ts';
import { resultOf, runInMemory } from './run-trial.ts';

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

it.each(['saved-by-0.3.0', 'saved-by-0.4.0', 'with-faults'])(
  '%s gives the run that was saved',
  async (name) => {
    const saved = await example(name);
    const { conclusion, digest } = await replay(saved);
    expect(conclusion).toBe('violation');
    expect(isSameRun(digest, saved.digest)).toBe(true);
  },
);

it('repeats the listed faults, whatever the seed would draw', async () => {
  const [released, listed] = [await example('saved-by-0.3.0'), await example('with-faults')];
  expect(isSameRun(released.digest, listed.digest)).toBe(false);
  const { digest } = await replay({ ...listed, trial: { ...listed.trial, nemesisIntervalMs: 900 } });
  expect(isSameRun(digest, listed.digest)).toBe(true);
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
