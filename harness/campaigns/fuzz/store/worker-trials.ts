// Runs trials as a gate runs its tests, each in a worker process. This is how trials run in real time.

import { addAbortListener } from 'node:events';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { EnvironmentError, UsageError } from '../../../core/errors.ts';
import { toArgv } from '../../../plan/flags/config-command.ts';
import { readSavedRun } from '../../../run/run-directory/read-run.ts';
import type { TestPlan } from '../../../run/test-plan.ts';
import { TestRunner } from '../../runner/test-runner.ts';
import type { Deadline } from '../fuzz-target.ts';
import { isOverdue } from './overdue.ts';
import type { TrialConfig } from './search-space.ts';
import {
  type Execution,
  type TrialExecutor,
  type TrialLimits,
  TrialStopped,
  timeWasUp,
} from './store-trial.ts';

export class WorkerTrials implements TrialExecutor {
  readonly #runner = new TestRunner();
  /** Gets what holds up the start of a trial. */
  onNote: ((text: string) => void) | undefined;

  async run(
    config: TrialConfig,
    { summary }: TestPlan,
    scratch: string,
    limits: TrialLimits,
  ): Promise<Execution> {
    // The name is short, because node data lives below it, and the path of a Unix socket is limited to 107 bytes.
    const test = {
      name: 'trial',
      system: summary.system.name,
      environment: summary.environment,
      words: toArgv(config),
    };
    using cutOff = cutOffUnlessOverdue(join(scratch, test.name, 'latest'), config.seed, limits.deadline);
    const signal = AbortSignal.any([limits.signal, cutOff.signal]);
    let attempt = await this.#runner.run(test, scratch, signal, this.onNote);
    // In real time a harness failure can be bad luck, such as a port that was taken.
    if (attempt.conclusion === 'harness-failure' && attempt.usageError === undefined && !signal.aborted)
      attempt = await this.#runner.run(test, scratch, signal);
    if (attempt.usageError !== undefined) throw new UsageError(attempt.usageError);
    if (attempt.folder === undefined) {
      if (cutOff.signal.aborted) throw new TrialStopped(timeWasUp);
      const output = await readFile(join(scratch, test.name, 'output.txt'), 'utf8').catch(() => '');
      throw new EnvironmentError(output.trim().split('\n').at(-1) || attempt.sentence);
    }
    const directory = join(scratch, attempt.folder);
    return {
      directory,
      isValid: attempt.conclusion === 'valid',
      isInvalid: attempt.conclusion === 'violation',
      ...(cutOff.signal.aborted && { stopped: timeWasUp }),
      digest: '',
      simulatedMs: 0,
      events: 0,
    };
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#runner[Symbol.asyncDispose]();
  }
}

/** A stall in real time may not recur, so the run's history is read before it is stopped. */
function cutOffUnlessOverdue(
  directory: string,
  seed: number,
  deadline: Deadline | undefined,
): Disposable & { readonly signal: AbortSignal } {
  const cutOff = new AbortController();
  const decide = async (): Promise<void> => {
    // A test that is still starting has no run.
    if (await readSavedRun(directory).then(isOverdue, () => false)) deadline?.onOverdue(seed);
    else cutOff.abort();
  };
  const listener = deadline && addAbortListener(deadline.signal, () => void decide());
  return { signal: cutOff.signal, [Symbol.dispose]: () => listener?.[Symbol.dispose]() };
}
