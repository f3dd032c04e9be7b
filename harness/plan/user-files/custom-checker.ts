// Loads a custom checker from a JavaScript file: a checker's, a workload's or a model's.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { Checker } from '../../../checkers/checker.ts';
import { linearizable } from '../../../checkers/custom-model/check-custom.ts';
import type { CustomChecker } from '../../../checkers/registry.ts';
import { UsageError } from '../../core/errors.ts';
import { rememberStart, wasStartedHere } from '../../core/started-here.ts';
import { limitChecker } from '../checks/limit-checker.ts';
import { guardPartialHistory } from '../checks/partial-history.ts';
import { modelFromFile } from './model-file.ts';
import { defaultExportOf } from './user-file.ts';
import { checkerInFile, isWorkload } from './workload-file.ts';

/** The checker as the user wrote it. `flag` names the file's purpose in messages. Throws UsageError for a file that has none. */
export async function importChecker(
  spec: CustomChecker,
  flag = spec.isModel ? '--model' : '--checker',
): Promise<{ readonly checker: Checker; readonly hasFinalCalls: boolean }> {
  const { file, isModel } = spec;
  if (isModel) {
    const model = await modelFromFile(file, flag);
    return { checker: linearizable({ model: model.make() }), hasFinalCalls: false };
  }
  const exported = await defaultExportOf(file, flag);
  const found = isWorkload(exported)
    ? checkerInFile(spec, exported)
    : { checker: exported, hasFinalCalls: false };
  const checker = found.checker as Partial<Checker> | undefined;
  if (typeof checker?.check === 'function') return { ...found, checker: checker as Checker };
  throw new UsageError(
    `${flag} ${file}: its default export must be an object with a function check(history, budget)`,
  );
}

/** Loaded when the first history is checked. `budgetMs` is the value of `--time-budget`. */
export function customChecker(spec: CustomChecker, budgetMs: number | undefined): Checker {
  return {
    name: 'custom',
    async check(...given) {
      const { checker, hasFinalCalls } = await importChecker(spec);
      const guarded = guardPartialHistory(checker, hasFinalCalls);
      return limitChecker(guarded, `the checker in ${basename(spec.file)}`, budgetMs).check(...given);
    },
  };
}

/** Adds what a later check needs in order to run the same file. Throws UsageError if it cannot be read. */
export function pinned(spec: CustomChecker): CustomChecker {
  const sha256 = sha256Of(spec.file);
  if (sha256 === undefined) throw new UsageError(`the checker ${spec.file} cannot be read`);
  const file = resolve(spec.file);
  rememberStart(['checker', file, sha256]);
  return { ...spec, file, sha256 };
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
