// A local node runs below the working directory, so `node --import tsx` finds the project's packages and tsconfig.json by looking
// upward. A simulated node runs elsewhere, and gets the same files in the directories above its own.

import { existsSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ancestorsOf, mapPaths, type PathMapping } from './project-view.ts';

/** `outer` is above `inner`, and neither is saved with the run. Two are enough for a workspace and the root of its repository. */
export function showProjectAbove(
  [inner, outer]: readonly [string, string],
  mappings: readonly PathMapping[],
): void {
  const find = (name: string): readonly string[] =>
    ancestorsOf(process.cwd())
      .map((directory) => mapPaths(join(directory, name), mappings))
      .filter((path) => existsSync(path));
  const packages = find('node_modules');
  for (const [level, directory] of [inner, outer].entries()) {
    const [target, link] = [packages[level], join(directory, 'node_modules')];
    if (target === undefined) break;
    rmSync(link, { force: true });
    symlinkSync(target, link);
  }
  // The relative paths in a linked file would start from the link.
  const [config] = find('tsconfig.json');
  if (config !== undefined)
    writeFileSync(
      join(outer, 'tsconfig.json'),
      JSON.stringify({ extends: config, include: [dirname(config)] }),
    );
}
