// The shortest `faultline keep` command that saves the violation which `why` has followed.

import { realpath } from 'node:fs/promises';
import { isSeriesDirectory, seriesResult } from '../../campaigns/gate/gate-results.ts';
import { shellWords } from '../../core/process/shell-words.ts';
import { chosenResult } from './chosen-run.ts';

interface KeepFlags {
  readonly out?: string | undefined;
  readonly system?: string | undefined;
  readonly signature?: string | undefined;
}

/** `out` is the results directory as seen from here, and `flags` are as the user has typed them. */
export async function suggestKeep(run: string, out: string | undefined, flags: KeepFlags): Promise<string> {
  const isDefault = await isLatestRun(run, out).catch(() => false);
  const given = Object.entries({ ...flags, out: isDefault ? flags.out : undefined }).flatMap(
    ([name, value]) => (value === undefined ? [] : [`--${name}`, value]),
  );
  return shellWords(['faultline', 'keep', ...(isDefault ? [] : [run]), ...given]);
}

/** Rejects if there are no results. */
async function isLatestRun(run: string, out: string | undefined): Promise<boolean> {
  const result = await chosenResult({ out });
  const latest = isSeriesDirectory(result) ? (await seriesResult(result)).run : result;
  return latest !== undefined && (await realpath(latest)) === (await realpath(run));
}
