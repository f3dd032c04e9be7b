// Shows simulated nodes the user's project, home directory and PATH under fixed names. A path's text and length change what a
// process allocates and when it collects garbage, so real paths would tie a run to the directory that it was started in.

import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isPrivateDirectory } from './kept-directories.ts';

/** A real directory, and the path under which nodes see it. */
export type PathMapping = readonly [real: string, shown: string];

export interface ProjectView {
  /** Innermost directory first. */
  readonly mappings: readonly PathMapping[];
  /** The outermost real directory that belongs to the project. */
  readonly top: string;
  /** The simulator's flags that create the view. */
  readonly flags: readonly string[];
  readonly home: string;
  /** The first directory of the simulation's PATH, with the commands of the project's npm packages. */
  readonly packageCommands: string;
}

interface ViewOptions {
  /** The adapter's directory, without symbolic links. */
  readonly project: string;
  readonly workingDirectory: string;
  readonly home: string;
  /** The simulation's root directory. */
  readonly root: string;
}

/** The directories above the project are shown too, so that `../bin/server` and `node_modules` are found. */
const minLevels = 3;
/** A larger directory is no part of a project, so only its packages are shown. */
const maxEntries = 200;

export function projectView(options: ViewOptions): ProjectView {
  const { project, root } = options;
  const host = join(root, 'host');
  const ancestors = ancestorsOf(project);
  const top = topOfProject(ancestors, options);
  const levels = Math.max(minLevels, top);
  const shownAt = (level: number): string =>
    level === 0 ? join(shownAt(1), '_project') : join(host, ...Array<string>(levels + 1 - level).fill('_'));
  const [home, packageCommands] = [join(host, 'home'), join(host, 'bin')];
  const commands = ancestors.map((directory) => join(directory, 'node_modules/.bin')).find(existsSync);
  const flags = ['--link', options.home, home];
  if (commands !== undefined) flags.push('--link', commands, packageCommands);
  if (top < 0) return { mappings: [], top: project, flags, home, packageCommands };
  flags.push('--mount', project, shownAt(0));
  for (const [level, directory] of ancestors.slice(0, levels + 1).entries()) {
    for (const name of level === 0 ? [] : entriesOf(directory))
      flags.push(level <= top ? '--mount' : '--link', join(directory, name), join(shownAt(level), name));
  }
  const packages = ancestors.slice(levels + 1).map((directory) => join(directory, 'node_modules'));
  for (const directory of packages.filter(existsSync).slice(0, 1))
    flags.push('--link', directory, join(host, 'node_modules'));
  const mappings = ancestors.slice(0, top + 1).map((real, level): PathMapping => [real, shownAt(level)]);
  return { mappings, top: ancestors[top] ?? project, flags, home, packageCommands };
}

/** The directory itself, then each one above it. */
export function ancestorsOf(directory: string): readonly string[] {
  return directory === dirname(directory) ? [directory] : [directory, ...ancestorsOf(dirname(directory))];
}

/** The index of the repository's root or of the working directory, whichever is higher; -1 if the project cannot be moved. */
function topOfProject(ancestors: readonly string[], { workingDirectory, home, root }: ViewOptions): number {
  const movable = ancestors.filter(
    (directory, level) =>
      !ancestorsOf(root).includes(directory) &&
      !isPrivateDirectory(directory) &&
      (level === 0 || !ancestorsOf(home).includes(directory)),
  );
  if (movable[0] !== ancestors[0]) return -1;
  const repository = movable.findIndex((directory) => existsSync(join(directory, '.git')));
  return Math.max(0, repository, movable.indexOf(workingDirectory));
}

function entriesOf(directory: string): readonly string[] {
  try {
    const names = isPrivateDirectory(directory) ? [] : readdirSync(directory).toSorted();
    const shown = names.length > maxEntries ? names.filter((name) => name === 'node_modules') : names;
    return shown.filter((name) => name !== '_' && name !== '_project');
  } catch {
    return [];
  }
}

/** Replaces each mapping's first path with its second, wherever a path in `text` starts with it. */
export function mapPaths(text: string, mappings: readonly PathMapping[]): string {
  if (mappings.length === 0) return text;
  const targets = new Map(mappings);
  const choices = mappings.map(([from]) => from.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`));
  const pattern = new RegExp(
    String.raw`(?<=^|file://|[\s"'=:,;(<>@])(?:${choices.join('|')})(?=$|[/\s"':,;)])`,
    'g',
  );
  return text.replaceAll(pattern, (from) => targets.get(from) ?? from);
}

export function reversed(mappings: readonly PathMapping[]): readonly PathMapping[] {
  return mappings.map(([real, shown]) => [shown, real]);
}
