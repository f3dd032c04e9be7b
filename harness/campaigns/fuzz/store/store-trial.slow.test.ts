import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { runTest } from '../../../run/run-test.ts';
import { changeRun } from '../../simulation/simulate-store.ts';
import { runStoreTrial, type TrialExecutor, timeWasUp } from './store-trial.ts';

/** The deadline ends the trial's history where this phase begins. */
async function cutOffAt(phase: string, changes: { readonly mutant?: string } = {}) {
  const executor: TrialExecutor = {
    async run(_config, plan, scratch, { deadline }) {
      const { path: directory } = (await runTest({ ...plan, directory: scratch })).directory;
      const execution = { directory, isValid: false, digest: '', simulatedMs: 0, events: 0 };
      if (deadline === undefined) return execution;
      const file = join(directory, 'history.jsonl');
      const text = await readFile(file, 'utf8');
      await writeFile(file, text.slice(0, text.indexOf('\n', text.indexOf(`"${phase}"`)) + 1));
      changeRun(directory, () => ({ completed: false, interrupted: true }));
      return { ...execution, stopped: timeWasUp };
    },
    async [Symbol.asyncDispose]() {},
  };
  const config = {
    workload: 'register',
    environment: 'sim',
    nemesis: ['partition'],
    seed: 1,
    timeLimitMs: 8_000,
    nodes: 3,
    rate: 30,
    ...changes,
  };
  const deadline = { signal: AbortSignal.abort(), onOverdue: vi.fn<(seed: number) => void>() };
  await using trial = await runStoreTrial(config, executor, 'corpus', { signal: new AbortController().signal, deadline });
  return { line: trial.line, overdue: deadline.onOverdue.mock.calls.flat() };
}

it('the deadline cuts off a healthy trial', async () => {
  expect(await cutOffAt('main')).toMatchObject({ line: { isCutOff: true }, overdue: [] });
});

it('an overdue trial reaches its verdict', async () => {
  expect(await cutOffAt('final')).toMatchObject({ line: { isUnknown: false }, overdue: [1] });
});

it('a violation before the deadline is kept', async () => {
  expect(await cutOffAt('final', { mutant: 'stale-read' })).toMatchObject({
    line: { finding: { kind: 'violation' } },
    overdue: [],
  });
});
