// Finds scorecards to compare, by directory, by file, or by system name, which selects that system's latest one.

import { readdir, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { UsageError } from '../../core/errors.ts';
import { readScorecard } from './run-scorecard.ts';
import type { Scorecard } from './scorecard.ts';

/** Throws UsageError. `out` is the root of the run directories. */
export async function findScorecard(query: string, out: string): Promise<Scorecard> {
  const stats = await stat(query).catch(() => undefined);
  const isDirectory = stats?.isDirectory() === true;
  if (stats !== undefined && !isDirectory) return readScorecard(dirname(query));
  if (isDirectory && (await readdir(query)).includes('scorecard.json')) return readScorecard(query);
  const root = join(out, 'scorecard');
  const names = await readdir(root).catch(() => []);
  for (const name of names
    .filter((each) => /^\d/.test(each))
    .toSorted()
    .toReversed()) {
    const found = scorecardIn(join(root, name));
    if (found !== undefined && basename(found.setting.system) === query) return found;
  }
  throw new UsageError(
    isDirectory
      ? `${query}: the directory has no scorecard.json`
      : `${query}: no such directory, and no scorecard of this system in ${root}; create one with: faultline scorecard --system ${query}`,
  );
}

/** Undefined if the scorecard was never written or is corrupt. */
function scorecardIn(directory: string): Scorecard | undefined {
  try {
    return readScorecard(directory);
  } catch {
    return undefined;
  }
}
