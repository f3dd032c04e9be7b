// Checks one of many histories, and returns the verdict as plain data.

import { HistoryFileError } from '../../checkers/history/history-file-error.ts';
import { resultsJson } from '../../reports/files/results-json.ts';
import { UsageError } from '../core/errors.ts';
import { exitCodeOf } from '../core/exit-codes.ts';
import { isRunDirectory } from '../run-directory/is-run-directory.ts';
import { locationOf } from '../run-directory/result-location.ts';
import { type CheckFileOptions } from './check-file-options.ts';
import { checkRecording } from './check-recording.ts';

export type FileVerdict =
  | { readonly code: number; readonly sentence: string; readonly results: string; readonly notes: string[] }
  /** Why the file could not be checked. */
  | { readonly error: string; readonly notes: string[] }
  /** Why there is no verdict, even though the file may be well-formed. */
  | { readonly undecided: string; readonly notes: string[] };

/** `results` is empty unless requested. `interrupted` is polled. */
export async function checkFile(
  path: string,
  options: CheckFileOptions,
  json: boolean,
  interrupted?: () => boolean,
): Promise<FileVerdict> {
  const notes: string[] = [];
  try {
    const run = await checkRecording(path, options, {
      note: (text, line) => void notes.push(line === undefined ? text : `line ${line}: ${text}`),
      interrupted,
    });
    const { sentence, conclusion } = run.verdict;
    const results = json ? resultsJson(run, (await isRunDirectory(path)) ? locationOf(path) : {}) : '';
    return { code: exitCodeOf(conclusion), sentence, results, notes };
  } catch (error) {
    if (error instanceof UsageError || error instanceof HistoryFileError)
      return { error: error.message, notes };
    throw error;
  }
}
