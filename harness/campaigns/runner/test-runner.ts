// Runs many tests, each in a worker process, so that a crash or a lack of memory ends one test and not the campaign.

import { createWriteStream } from 'node:fs';
import { mkdir, readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { finished } from 'node:stream/promises';
import { systemNamed } from '../../../cluster/systems/registry.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { earlyExitIn } from '../../core/process/exit-guard.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { jobsForAllCores } from '../../core/workers/job-count.ts';
import { type TaskOutcome, WorkerPool } from '../../core/workers/worker-pool.ts';
import { verdictSentence } from '../../verdict/conclude.ts';
import { type Attempt, attemptOf, failedAttempt } from './attempt.ts';
import { usageMessageIn } from './usage-message.ts';

export interface RunnableTest {
  /** The name of the directory that holds its run directories and output. */
  readonly name: string;
  readonly system: string;
  readonly environment: string;
  /** Its command without `faultline`. */
  readonly words: readonly string[];
}

/** What a worker gets. It answers with the test's exit code. */
export interface TestTask {
  readonly argv: readonly string[];
  /** The parent of the run directory, which the command does not name. */
  readonly directory: string;
}

/** Simulated tests use all cores. Tests in real time run alone by default, because other load changes their results. */
export function defaultJobs(environment: string): number {
  return traitsOf(environment).hasVirtualTime ? jobsForAllCores() : 1;
}

export class TestRunner implements AsyncDisposable {
  readonly #pool = new WorkerPool<TestTask, number>(scriptPath('bundle/test-worker.js'));

  /** Runs a test once, below `root`. `signal` ends it as Ctrl-C does, with a verdict on what was recorded. `onNote` learns what holds up its start. */
  async run(
    test: RunnableTest,
    root: string,
    signal: AbortSignal,
    onNote?: (text: string) => void,
  ): Promise<Attempt> {
    const directory = join(root, test.name);
    await mkdir(directory, { recursive: true });
    const before = new Set(await readdir(directory));
    const startedAt = performance.now();
    const output = createWriteStream(join(directory, 'output.txt'), { flags: 'a' });
    // The verdict does not depend on this file.
    const written = finished(output).catch(() => {});
    let earlyExit: string | undefined;
    const onOutput = (text: string): void => {
      earlyExit ??= earlyExitIn(text);
      output.write(text);
    };
    const outcome = await this.#pool.run(
      { argv: test.words, directory },
      { signal, onNote, isIsolated: !canShareWorker(test), onOutput },
    );
    output.end();
    await written;
    const ms = Math.round(performance.now() - startedAt);
    const run = (await readdir(directory, { withFileTypes: true })).find(
      (entry) => entry.isDirectory() && !before.has(entry.name),
    );
    const results =
      run && (await readFile(join(directory, run.name, 'results.json'), 'utf8').catch(() => undefined));
    if (run !== undefined && results !== undefined) return attemptOf(results, `${test.name}/${run.name}`, ms);
    // A test can end before it handles signals.
    if (signal.aborted)
      return {
        conclusion: 'interrupted',
        ...verdictSentence('interrupted', 'stopped early'),
        ms,
        violations: [],
      };
    if ('result' in outcome && outcome.result === exitCodes.usage) {
      const lines = (await readFile(join(directory, 'output.txt'), 'utf8').catch(() => '')).split('\n');
      const usageError = lines.map(usageMessageIn).findLast((message) => message !== undefined);
      if (usageError !== undefined) return { ...failedAttempt(usageError, ms), usageError };
    }
    if (earlyExit !== undefined) return failedAttempt(`the test did not finish: ${earlyExit}`, ms);
    return failedAttempt(
      `the test ${howItEnded(outcome)} and left no results; see ${test.name}/output.txt`,
      ms,
    );
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#pool[Symbol.asyncDispose]();
  }
}

/** A simulated built-in system leaves nothing behind in its worker. All other tests get a new process. */
function canShareWorker({ system, environment }: RunnableTest): boolean {
  return traitsOf(environment).isDeterministic && systemNamed(system)?.isBuiltIn === true;
}

function howItEnded(outcome: TaskOutcome<number>): string {
  if ('result' in outcome) return `exited with code ${outcome.result}`;
  return outcome.crash.isOutOfMemory ? 'ran out of memory' : `crashed with ${outcome.crash.exit}`;
}
