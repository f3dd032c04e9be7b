// Checks many histories in a few processes.

import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { pMapIterable } from 'p-map';
import { heapLimitBytes } from '../../checkers/budget/heap-limit.ts';
import { safeLine, singleLine, withoutLogCommands } from '../../reports/text/safe-text.ts';
import { exitCodes, worstExitCode } from '../core/exit-codes.ts';
import { noteViolation } from '../core/process/exit-guard.ts';
import { scriptPath } from '../core/process/script-path.ts';
import { jobsForAllCores } from '../core/workers/job-count.ts';
import { type WorkerCrash, WorkerPool } from '../core/workers/worker-pool.ts';
import { inputName, standardStream } from '../plan/flags/input-name.ts';
import { checkFile, type FileVerdict } from './check-file.ts';
import type { CheckFileOptions } from './check-file-options.ts';
import type { CheckTask } from './check-worker.ts';

/** Below this total size, starting processes takes longer than checking. */
const MIN_PARALLEL_BYTES = 2 ** 20;

/** Checks every file and prints a line for each; files that could not be checked come last. */
export async function checkFiles(
  paths: readonly string[],
  options: CheckFileOptions,
  json: boolean,
): Promise<number> {
  const results: object[] = [];
  const errors: string[] = [];
  const codes: number[] = [];
  const pathsByNote = new Map<string, string[]>();
  for await (const [given, verdict] of checkInOrder(paths, options, json)) {
    const path = inputName(given);
    for (const note of verdict.notes) pathsByNote.set(note, [...(pathsByNote.get(note) ?? []), path]);
    if ('error' in verdict) {
      codes.push(exitCodes.usage);
      errors.push(verdict.error);
      results.push({ file: path, error: verdict.error });
    } else {
      const isUndecided = 'undecided' in verdict;
      const sentence = isUndecided
        ? `UNKNOWN: the check did not finish: ${verdict.undecided}`
        : verdict.sentence;
      codes.push(isUndecided ? exitCodes.unknown : verdict.code);
      if (!json) process.stdout.write(`${safeLine(`${path}: ${sentence}`)}\n`);
      else if (isUndecided) results.push({ file: path, verdict: 'unknown', sentence });
      else results.push({ file: path, ...(JSON.parse(verdict.results) as object) });
    }
    if (codes.at(-1) === exitCodes.violation) noteViolation();
  }
  if (json) process.stdout.write(withoutLogCommands(`${JSON.stringify(results, undefined, 2)}\n`));
  for (const [note, notedPaths] of pathsByNote) {
    const label =
      notedPaths.length === 1 ? notedPaths[0] : `${notedPaths[0]} and ${notedPaths.length - 1} more`;
    process.stderr.write(`${safeLine(`${label}: ${note}`)}\n`);
  }
  for (const message of errors) process.stderr.write(`faultline: ${singleLine(message)}\n`);
  // The command fails if its verdicts could not be written. Node.js reports a closed pipe only after all synchronous output.
  const writeError = await new Promise((resolve) => void process.stdout.write('', resolve));
  return worstExitCode(writeError ? [...codes, exitCodes.unknown] : codes);
}

/** Yields the verdicts in path order, each as soon as it and all earlier ones are known. */
async function* checkInOrder(
  paths: readonly string[],
  options: CheckFileOptions,
  json: boolean,
): AsyncGenerator<[path: string, verdict: FileVerdict]> {
  const workers = (await totalBytes(paths)) < MIN_PARALLEL_BYTES ? 0 : jobsForAllCores();
  if (workers === 0) {
    for (const path of paths) yield [path, await checkFile(path, options, json)];
    return;
  }
  // The workers split the memory budget.
  const workerOptions = { ...options, memoryBytes: options.memoryBytes / workers };
  await using pool = new WorkerPool<CheckTask, FileVerdict>(scriptPath('bundle/check-worker.js'));
  const check = async (path: string): Promise<[string, FileVerdict]> => {
    // Workers have no standard input.
    if (path === standardStream) return [path, await checkFile(path, workerOptions, json)];
    const outcome = await pool.run({ path, options: workerOptions, json });
    return [
      path,
      'result' in outcome ? outcome.result : { undecided: crashReason(outcome.crash), notes: [] },
    ];
  };
  // A slow file must not keep the other workers waiting.
  yield* pMapIterable(paths, check, { concurrency: workers, backpressure: Infinity });
}

/** Why the check did not finish. */
function crashReason({ isOutOfMemory, signal, exit }: WorkerCrash): string {
  if (isOutOfMemory) {
    const allowed = Math.round(heapLimitBytes() / 2 ** 20).toLocaleString('en-US');
    return `its process ran out of memory (${allowed} MB of heap allowed by Node.js)`;
  }
  if (signal === 'SIGKILL')
    return 'its process was killed (SIGKILL), probably because the machine ran out of memory';
  return `its process crashed (${signal ?? exit})`;
}

/** For a run directory, the size of its history counts. */
async function totalBytes(paths: readonly string[]): Promise<number> {
  const files = paths.flatMap((path) => [path, join(path, 'history.jsonl')]);
  const sizes = await Promise.all(
    files.map((file) =>
      stat(file).then(
        ({ size }) => size,
        () => 0,
      ),
    ),
  );
  return sizes.reduce((sum, size) => sum + size, 0);
}
