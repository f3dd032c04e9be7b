// Runs trials as a gate runs its tests, each in a worker process. This is how trials run in real time.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { TestPlan } from '../../../controller/state/test-plan.ts';
import { EnvironmentError, UsageError } from '../../../core/errors.ts';
import { toArgv } from '../../../plan/flags/config-command.ts';
import { findBegunRun } from '../../../run-directory/read-run.ts';
import { readActivity } from '../../../terminal/activity-file.ts';
import { wasBadLuck } from '../../runner/attempt.ts';
import { TestRunner } from '../../runner/test-runner.ts';
import type { TrialControl } from '../fuzz-target.ts';
import type { TrialConfig } from './search-space.ts';
import { type Execution, type TrialExecutor, TrialStopped } from './store-trial.ts';
import { TrialStop } from './trial-stop.ts';

export class WorkerTrials implements TrialExecutor {
  readonly #runner = new TestRunner();
  /** Gets what holds up the start of a trial. */
  onNote: ((text: string) => void) | undefined;

  async run(
    config: TrialConfig,
    { summary }: TestPlan,
    scratch: string,
    control: TrialControl,
  ): Promise<Execution> {
    // The name is short, because node data lives below it, and the path of a Unix socket is limited to 107 bytes.
    const test = {
      name: 'trial',
      system: summary.system.name,
      environment: summary.environment,
      words: toArgv(config),
    };
    const latest = join(scratch, test.name, 'latest');
    control.observer?.onActivity(() => readActivity(latest));
    using stop = new TrialStop(control);
    stop.follow(() => findBegunRun([latest]));
    const { signal } = stop;
    let attempt = await this.#runner.run(test, scratch, signal, this.onNote);
    if (wasBadLuck(attempt) && !signal.aborted) attempt = await this.#runner.run(test, scratch, signal);
    if (attempt.usageError !== undefined) throw new UsageError(attempt.usageError);
    if (attempt.folder === undefined) {
      if (stop.stopped) throw new TrialStopped(stop.stopped);
      const output = await readFile(join(scratch, test.name, 'output.txt'), 'utf8').catch(() => '');
      throw new EnvironmentError(output.trim().split('\n').at(-1) || attempt.sentence);
    }
    const directory = join(scratch, attempt.folder);
    return {
      directory,
      isValid: attempt.conclusion === 'valid',
      isInvalid: attempt.conclusion === 'violation',
      ...(stop.stopped && { stopped: stop.stopped }),
      digest: '',
      simulatedMs: 0,
      events: 0,
    };
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#runner[Symbol.asyncDispose]();
  }
}
