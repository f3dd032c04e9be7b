// The worker process of the test runner: `faultline test`, once for each task.

import { basename, dirname, join } from 'node:path';
import type { TestTask } from '../campaigns/runner/test-runner.ts';
import { exitCodeOf, exitCodes } from '../core/exit-codes.ts';
import { exitWith } from '../core/process/exit-guard.ts';
import { maskSecrets, maskStream } from '../core/secrets/known-secrets.ts';
import { watchSimulatedNodes } from '../core/stuck-code/watch-stuck-code.ts';
import { flushOutput, sendNote, serveTasks } from '../core/workers/serve-tasks.ts';
import { parseArgs } from '../plan/flags/parse-args.ts';
import { testSyntax } from '../plan/flags/test-options.ts';
import { hasLoadedUserCode } from '../plan/user-files/user-file.ts';
import { stampOf } from '../run-directory/series-directory.ts';
import { reportError } from '../terminal/report-error.ts';
import { withCommonSpellings } from './arguments/prepare-arguments.ts';
import { testCommand } from './test-command.ts';

/** After any other exit code, parts of the test may still be running. */
const verdictCodes: readonly number[] = [exitCodes.valid, exitCodes.violation, exitCodes.unknown];

/** A saved finding of the built-in register. */
async function replayTrial(file: string, directory: string): Promise<number> {
  const { readTrial } = await import('../campaigns/fuzz/corpus.ts');
  const { recordTrial } = await import('../campaigns/fuzz/register/trial/record-trial.ts');
  const { planReplay } = await import('../campaigns/fuzz/register/trial/replay-trial.ts');
  watchSimulatedNodes();
  const saved = await readTrial(file);
  const { run } = await recordTrial(saved, join(directory, stampOf(new Date())), (out) =>
    planReplay(saved, out),
  );
  return exitCodeOf(run.verdict.conclusion);
}

async function runTask(task: TestTask): Promise<number> {
  const [command, file = ''] = task.argv;
  if (command === 'replay') return replayTrial(file, task.directory);
  const argv = withCommonSpellings(task.argv, [testSyntax.name]);
  const args = parseArgs(testSyntax, argv.slice(1), (note) => process.stderr.write(`${note}\n`));
  return testCommand(args, { name: basename(task.directory), out: dirname(task.directory) }, (text) =>
    sendNote(maskSecrets(text)),
  );
}

async function exit(code: number): Promise<void> {
  await flushOutput();
  exitWith(code);
}

// Both are saved in the gate's directory.
maskStream(process.stdout);
maskStream(process.stderr);
process.on('uncaughtException', (error) => void exit(reportError(error)));
process.on('unhandledRejection', (error) => void exit(reportError(error)));
serveTasks(
  (task: TestTask) => runTask(task).catch((error: unknown) => reportError(error, task.directory)),
  // Modules cannot be unloaded, so user code would reach the next test.
  (exitCode) => verdictCodes.includes(exitCode) && !hasLoadedUserCode(),
);
