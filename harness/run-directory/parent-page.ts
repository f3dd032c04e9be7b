// Finds the page that a result's own page leads back to, by the files in the directories above it.

import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { controlDirectory } from '../verdict/names.ts';
import { link } from './series-directory.ts';

export interface ParentPage {
  readonly kind: 'gate' | 'repetition' | 'campaign' | 'scorecard' | 'tested-run' | 'original-run';
  /** The parent's directory, relative to the result's directory. */
  readonly path: string;
}

/** In the directory of `why` or `keep`, which has no page of its own: a link to the run that it reruns. */
export const originalLink = 'original';

/** Undefined for a result that stands alone. Synchronous, so that it also works after a second Ctrl-C. */
export function parentPageOf(directory: string): ParentPage | undefined {
  const real = realPathOf(directory);
  const has = (path: string): boolean => existsSync(join(real, path));
  if (basename(real) === controlDirectory && has('../run.json')) return { kind: 'tested-run', path: '..' };
  if (basename(real) === 'fuzz' && has('../gate.json')) return { kind: 'gate', path: '..' };
  const path = '../..';
  if (has('../../gate.json'))
    return { kind: basename(resolve(real, '../../..')) === 'repeat' ? 'repetition' : 'gate', path };
  // A merged campaign gets its campaign.json only after its runs.
  if (has('../../trials.jsonl')) return { kind: 'campaign', path };
  if (has('../../scorecard.json')) return { kind: 'scorecard', path };
  const original = [`../${originalLink}`, `../../${originalLink}`].find((each) => has(`${each}/run.json`));
  if (original === undefined) return undefined;
  return { kind: 'original-run', path: relative(real, realPathOf(join(real, original))) };
}

/** Makes the runs in `series` lead back to `original`, unless that is among other results, where `serve` could not follow. */
export function linkOriginalRun(series: string, original: string): void {
  const [from, to] = [realPathOf(series), realPathOf(original)];
  const results = dirname(dirname(from));
  if (to.startsWith(results + sep)) link(to, join(from, originalLink));
}

function realPathOf(path: string): string {
  return existsSync(path) ? realpathSync(path) : resolve(path);
}
