// Decides which system a command tests if it names none: the project's own store, and the built-in register only where there is none.

import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { UsageError } from '../../core/errors.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { shellWords } from '../../core/process/shell-words.ts';
import { adapterHere, isSystemFile, isUnrelatedModule } from '../../plan/user-files/system-file.ts';
import { entriesOf, findAdapters } from './find-adapters.ts';
import { configIn, directoriesFrom, findConfig, loadConfig } from './load-config.ts';
import { systemFromHere } from './system-from-here.ts';

const maxDepth = 3;
const maxNamed = 3;

/** Maelstrom nodes need no system, and only the built-in register has the other three. As flags and as settings. */
const namingSettings = ['system', 'bin', 'mutant', 'groups', 'snapshot-every', 'snapshotEvery'];

export function namesSystem(settings: object): boolean {
  return namingSettings.some((name) => Reflect.get(settings, name) !== undefined);
}

interface Search {
  /** Default: the nearest configuration file. */
  readonly configPath?: string | undefined;
  /** Spells the argument that selects a system. */
  readonly naming?: (system: string) => string;
}

/**
 * The system that the configuration file names, or else the adapter with the name that `init` gives it. Undefined for the built-in
 * register. Throws UsageError if there are several, or if a file only looks like a store, since that must not be run on a guess.
 */
export async function projectStore({
  configPath = findConfig(process.cwd()),
  naming = (system) => shellWords(['--system', system]),
}: Search = {}): Promise<string | undefined> {
  const refusal = (reason: string, remedy: string): UsageError =>
    new UsageError(
      `cannot tell which system to test: ${reason}; ${remedy}, or add ${naming('register')} for the built-in register`,
    );
  const { systems, hasMaelstromNodes } = await configuredSystems(configPath);
  const [configured, ...others] = systems;
  if (hasMaelstromNodes) throw refusal(`${configPath} tests Maelstrom nodes`, 'name one of its tests');
  if (configured !== undefined && others.length > 0)
    throw refusal(`${configPath} names ${systems.join(', ')}`, `add ${naming(configured)}`);
  // The register is the own store of Faultline's checkout.
  if (configured !== undefined || resolve('.') === checkoutRoot()) return configured;
  const adapter = adapterHere();
  if (adapter !== undefined && !(await isUnrelatedModule(adapter))) return adapter;
  const [guess] = findAdapters().filter((file) => file !== adapter);
  if (guess !== undefined) throw refusal(`${guess} looks like an adapter`, `add ${naming(guess)}`);
  const [above] = adaptersAbove();
  if (above !== undefined) throw refusal(`${above} looks like an adapter`, `add ${naming(above)}`);
  const below = configPath === undefined ? configsBelow() : [];
  if (below.length === 0) return undefined;
  throw refusal('there are projects below', `run the command in the directory of ${below.join(' or ')}`);
}

/** Paths are relative to the working directory. */
async function configuredSystems(
  path: string | undefined,
): Promise<{ readonly systems: readonly string[]; readonly hasMaelstromNodes: boolean }> {
  if (path === undefined) return { systems: [], hasMaelstromNodes: false };
  const { tests, fuzz } = await loadConfig(path);
  const named = [...Object.values(tests), fuzz].flatMap((entry) => entry?.system ?? []);
  const systems = named.map((system) => systemFromHere(system, dirname(path)));
  const byFile = new Map(systems.map((system) => [isSystemFile(system) ? resolve(system) : system, system]));
  return {
    systems: [...byFile.values()],
    hasMaelstromNodes: Object.values(tests).some(({ bin }) => bin !== undefined),
  };
}

/** Those with the name that `init` gives an adapter, up to the root of the repository or the package. */
function adaptersAbove(): readonly string[] {
  const directories = directoriesFrom('.');
  const isRoot = (directory: string): boolean =>
    ['.git', 'package.json'].some((name) => existsSync(join(directory, name)));
  const parents = directories.slice(1, directories.findIndex(isRoot) + 1);
  return parents.flatMap((directory) => adapterHere(relative('.', directory)) ?? []);
}

function checkoutRoot(): string {
  return resolve(scriptPath('..'));
}

export function isOwnCheckout(): boolean {
  return directoriesFrom('.').includes(checkoutRoot());
}

/** The first few configuration files in subdirectories. */
function configsBelow(directory = '.', depth = maxDepth): readonly string[] {
  if (depth === 0) return [];
  return subdirectories(directory)
    .flatMap((each) => configIn(each) ?? configsBelow(each, depth - 1))
    .slice(0, maxNamed);
}

function subdirectories(directory: string): readonly string[] {
  return entriesOf(directory)
    .filter((entry) => entry.isDirectory() && !/^(?:\.|node_modules$|faultline-)/.test(entry.name))
    .map(({ name }) => join(directory, name));
}
