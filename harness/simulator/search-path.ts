// The PATH of a simulation. Nodes can read it, so a run that is repeated gets the PATH that it was recorded with.

import { existsSync, readdirSync } from 'node:fs';
import { join, normalize } from 'node:path';
import { rememberStart, wasStartedHere } from '../core/started-here.ts';

/** The PATH without the directories that npm and npx add, repeated ones, and those that do not exist. */
export function stablePath(path: string): string {
  const isStable = (directory: string): boolean =>
    !/\/(?:node_modules\/\.bin|node-gyp-bin)\/?$/.test(directory) && existsSync(directory);
  return [...new Set(path.split(':'))].filter(isStable).join(':');
}

export function rememberPath(path: string): void {
  rememberStart(['simulated path', path]);
}

/**
 * Whether a recorded PATH may replace `own`. The recording is untrusted, and could name a directory with commands that came
 * with it. `root` is the simulation's root directory, whose contents do not exist yet.
 */
export function isSafePath(recorded: string, own: string, root: string): boolean {
  const isSafe = (directory: string): boolean =>
    own.split(':').includes(directory) ||
    (directory === normalize(directory) &&
      (/^\/(?:usr\/(?:local\/)?)?s?bin\/?$/.test(directory) ||
        (/^\/(?!proc\/|dev\/)/.test(directory) && !directory.startsWith(root) && !existsSync(directory))));
  return wasStartedHere(['simulated path', recorded]) || recorded.split(':').every(isSafe);
}

/** The files in the directories that `own` has and `recorded` lacks, by name. They stay available, after all others. */
export function missingCommands(recorded: string, own: string): ReadonlyMap<string, string> {
  const directories = own.split(':').filter((directory) => !recorded.split(':').includes(directory));
  // Earlier directories take precedence.
  return new Map(directories.toReversed().flatMap(filesIn));
}

function filesIn(directory: string): readonly (readonly [name: string, path: string])[] {
  try {
    return readdirSync(directory).map((name) => [name, join(directory, name)]);
  } catch {
    return [];
  }
}
