import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { runTest } from '../../../controller/run-test.ts';
import { changeRun } from '../../simulation/simulate-store.ts';
import { runStoreTrial, type TrialExecutor } from './store-trial.ts';
import { TrialStop, timeWasUp } from './trial-stop.ts';

/** The deadline comes where the phase `seen` begins, and a trial that it stops gets as far as `reached`. */
async function cutOffAt(seen: string, reached = seen, changes: { readonly mutant?: string } = {}) {
  let runs = 0;
  const executor: TrialExecutor = {
    async run(_config, plan, scratch, control) {
      runs++;
      const { path: directory } = (await runTest({ ...plan, directory: scratch })).directory;
      const execution = { directory, isValid: false, digest: '', simulatedMs: 0, events: 0 };
      const file = join(directory, 'history.jsonl');
      const text = await readFile(file, 'utf8');
      const until = (phase: string): string =>
        text.slice(0, text.indexOf('\n', text.indexOf(`"${phase}"`)) + 1);
      await writeFile(file, until(seen));
      using stop = new TrialStop(control);
      stop.follow(() => directory);
      await stop.unlessOverdue(timeWasUp);
      await writeFile(file, stop.stopped ? until(reached) : text);
      if (stop.stopped === undefined) return execution;
      changeRun(directory, () => ({ completed: false, interrupted: true }));
      return { ...execution, stopped: stop.stopped };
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
  const observer = { onChecked() {}, onActivity() {}, onOverdue: vi.fn<() => void>() };
  const { signal } = new AbortController();
  await using trial = await runStoreTrial(config, executor, 'corpus', { signal, observer });
  return { line: trial.line, runs, isOverdue: observer.onOverdue.mock.calls.length > 0 };
}

it.each(['main', 'final'])(
  'the deadline cuts off a healthy trial that stops in the phase %s',
  async (phase) => {
    expect(await cutOffAt('main', phase)).toMatchObject({ line: { isCutOff: true }, isOverdue: false });
  },
);

it('an overdue trial continues to its verdict', async () => {
  expect(await cutOffAt('final')).toMatchObject({ line: { isUnknown: false }, runs: 1, isOverdue: true });
});

it('a trial that is cut off keeps its violation', async () => {
  expect(await cutOffAt('main', 'final', { mutant: 'stale-read' })).toMatchObject({
    line: { finding: { kind: 'violation' } },
    isOverdue: false,
  });
});
