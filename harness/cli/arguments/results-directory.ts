// Chooses the results directory for a command that reads results.

import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { configIn, directoriesFrom } from '../../campaigns/gate/load-config.ts';
import { defaults } from '../../plan/flags/test-options.ts';

export interface RunChoice {
  readonly run?: string | undefined;
  readonly out?: string | undefined;
}

/**
 * `--out`, or else the nearest results from the working directory up to the project's root, which has the configuration file or is the
 * root of the repository. A run that is named by its path needs no search.
 */
export function resultsDirectory({ run, out }: RunChoice): string {
  if (out !== undefined) return out;
  if (run !== undefined && existsSync(run)) return defaults.out;
  const directories = directoriesFrom('.');
  const root = directories.findIndex(
    (each) => configIn(each) !== undefined || existsSync(join(each, '.git')),
  );
  const inProject = directories.slice(0, root + 1).map((each) => join(each, defaults.out));
  const found = inProject.find((each) => existsSync(each));
  return found === undefined ? defaults.out : relative('.', found);
}

/**
 * For a command that runs a saved test again, whose paths start from the directory that holds its results: changes to that directory,
 * unless `--system` names a file from this one. Returns the arguments to go on with.
 */
export function enterProject<Arguments extends RunChoice & { readonly system?: string | undefined }>(
  args: Arguments,
): Arguments {
  const found = resultsDirectory(args);
  if (found === (args.out ?? defaults.out)) return args;
  const out = resolve(found);
  if (args.system === undefined) {
    process.chdir(dirname(out));
    process.stderr.write(`Project: ${dirname(out)}\n`);
  }
  return { ...args, out };
}

/** For a command whose `--out` has a default value. */
export function listedDirectory(out: string): string {
  return out === defaults.out ? resultsDirectory({}) : out;
}
