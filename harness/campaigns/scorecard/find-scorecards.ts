// Finds scorecards to compare, by directory, by file, or by system name, which selects that system's latest one.

import { readdir, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { UsageError } from '../../core/errors.ts';
import { readScorecard } from './run-scorecard.ts';
import type { Scorecard } from './scorecard.ts';

/** Throws UsageError. `out` is the root of the run directories. */
export async function findScorecard(wanted: string, out: string): Promise<Scorecard> {
  const kind = await stat(wanted).catch(() => undefined);
  const isDirectory = kind?.isDirectory() === true;
  if (kind !== undefined && !isDirectory) return readScorecard(dirname(wanted));
  if (isDirectory && (await readdir(wanted)).includes('scorecard.json')) return readScorecard(wanted);
  const root = join(out, 'scorecard');
  const names = await readdir(root).catch(() => []);
  for (const name of names
    .filter((each) => /^\d/.test(each))
    .toSorted()
    .toReversed()) {
    const found = scorecardIn(join(root, name));
    if (found !== undefined && basename(found.setting.system) === wanted) return found;
  }
  throw new UsageError(
    isDirectory
      ? `${wanted}: the directory has no scorecard.json`
      : `${wanted}: no such directory, and no scorecard of this system in ${root}; create one with: faultline scorecard --system ${wanted}`,
  );
}

/** Undefined for one that was never written or is damaged. */
function scorecardIn(directory: string): Scorecard | undefined {
  try {
    return readScorecard(directory);
  } catch {
    return undefined;
  }
}
