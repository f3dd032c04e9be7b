// Loads a custom checker from a JavaScript file.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { Checker } from '../../../checkers/checker.ts';
import type { CustomChecker } from '../../../checkers/registry.ts';
import { UsageError } from '../../core/errors.ts';
import { rememberStart, wasStartedHere } from '../../core/started-here.ts';
import { limitChecker } from '../checks/limit-checker.ts';
import { guardPartialHistory } from '../checks/partial-history.ts';
import { defaultExportOf } from './user-file.ts';
import { checkerInFile, isWorkload } from './workload-file.ts';

/** Throws UsageError for a file that has none. */
export async function loadChecker(file: string): Promise<Checker> {
  const exported = await defaultExportOf(file, '--checker');
  const found = isWorkload(exported) ? checkerInFile(exported) : { checker: exported, hasFinalCalls: false };
  const checker = found.checker as Partial<Checker> | undefined;
  if (typeof checker?.check === 'function')
    return guardPartialHistory({ name: 'custom', check: checker.check.bind(checker) }, found.hasFinalCalls);
  throw new UsageError(
    `--checker ${file}: its default export must be an object with a function check(history, budget)`,
  );
}

/** Loaded when the first history is checked. `budgetMs` is the value of `--time-budget`. */
export function customChecker(file: string, budgetMs: number | undefined): Checker {
  return {
    name: 'custom',
    check: async (...given) =>
      limitChecker(await loadChecker(file), `the checker in ${basename(file)}`, budgetMs).check(...given),
  };
}

/** Adds what a later check needs in order to run the same file. Throws UsageError if it cannot be read. */
export function pinned({ file }: CustomChecker): CustomChecker {
  const sha256 = sha256Of(file);
  if (sha256 === undefined) throw new UsageError(`the checker ${file} cannot be read`);
  const path = resolve(file);
  rememberStart(['checker', path, sha256]);
  return { checker: 'custom', file: path, sha256 };
}

/**
 * Why the checker that a run directory names must not be run; undefined if a run on this machine has used the same file.
 */
export function whyNotRunAgain({ file, sha256 }: CustomChecker): string | undefined {
  const now = sha256Of(file);
  if (now === undefined) return `${file} cannot be read`;
  if (now !== sha256) return `${file} has changed since the run`;
  return wasStartedHere(['checker', file, sha256]) ? undefined : `no run on this machine has used ${file}`;
}

function sha256Of(file: string): string | undefined {
  try {
    return createHash('sha256').update(readFileSync(file)).digest('hex');
  } catch {
    return undefined;
  }
}
