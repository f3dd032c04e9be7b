// Judges one path: a run folder, or a history file.

import { UsageError } from '../core/errors.ts';
import type { TestRun } from '../run/finished-run.ts';
import { isRunFolder } from '../run/run-folder/is-run-folder.ts';
import { historyOfJepsen } from '../run/run-folder/jepsen-folder.ts';
import { judgeHistoryFile } from './judge-history-file.ts';
import type { JudgeListener, JudgeOptions } from './judge-options.ts';

/** Throws UsageError and HistoryFileError. */
export async function judgeRecording(
  path: string,
  options: JudgeOptions,
  listener: JudgeListener,
): Promise<TestRun> {
  if (!(await isRunFolder(path))) {
    if (options.allow !== undefined)
      throw new UsageError('--allow: only with --workload, which names what is judged, or for a run folder');
    const file = historyOfJepsen(path);
    if (file?.endsWith('.jepsen') === false)
      listener.note(`is a folder of Jepsen, of which ${file} is judged`);
    return judgeHistoryFile(file ?? path, options, listener);
  }
  const { read, initial, nilReads } = options;
  const flag =
    (['format', 'keyed', 'versioned'] as const).find((name) => read[name] !== undefined) ??
    (initial && 'initial') ??
    (nilReads && 'nil-reads');
  if (flag === undefined) {
    const { judgeRunFolder } = await import('./judge-run-folder.ts');
    return judgeRunFolder(path, options, listener);
  }
  throw new UsageError(`${path}: a run folder says itself what it holds; --${flag} is for history files`);
}
