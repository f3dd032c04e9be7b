// Checks one path: a run directory, or a history file.

import { UsageError } from '../core/errors.ts';
import type { TestRun } from '../run-directory/finished-run.ts';
import { isRunDirectory } from '../run-directory/is-run-directory.ts';
import { historyOfJepsen } from '../run-directory/jepsen-directory.ts';
import type { CheckFileOptions, CheckListener } from './check-file-options.ts';
import { checkHistoryFile } from './check-history-file.ts';

/** Throws UsageError and HistoryFileError. */
export async function checkRecording(
  path: string,
  options: CheckFileOptions,
  listener: CheckListener,
): Promise<TestRun> {
  const run = await checkPath(path, options, listener);
  for (const { details } of Object.values(run.result.parts ?? {})) {
    const { modelError } = Object(details) as { readonly modelError?: string };
    if (modelError !== undefined && options.model !== undefined && run.result.validity !== 'invalid')
      throw new UsageError(`--model ${options.model}: ${modelError}`);
  }
  return run;
}

async function checkPath(path: string, options: CheckFileOptions, listener: CheckListener): Promise<TestRun> {
  if (!(await isRunDirectory(path))) {
    const file = historyOfJepsen(path) ?? path;
    if (/\.jepsen(?:\.gz)?$/.test(file)) {
      const fix = 'pass the history.edn that Jepsen writes to the same directory when a test ends';
      throw new UsageError(`${file}: is in Jepsen's binary format, which Faultline cannot read; ${fix}`);
    }
    if (file !== path) listener.note(`is a Jepsen store directory; checking ${file}`);
    return checkHistoryFile(file, options, listener);
  }
  const { read, initial, nilReads, map, assume } = options;
  const flag =
    (['format', 'keyed', 'versioned'] as const).find((name) => read[name] !== undefined) ??
    (assume && 'assume') ??
    (map && 'map') ??
    (initial && 'initial') ??
    (nilReads && 'nil-reads');
  if (flag === undefined) {
    const { checkRunDirectory } = await import('./check-run-directory.ts');
    return await checkRunDirectory(path, options, listener);
  }
  throw new UsageError(`${path}: is a run directory, and --${flag} is only for history files`);
}
