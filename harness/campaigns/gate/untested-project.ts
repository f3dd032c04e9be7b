// Points to the user's own project when a test names no system, and so gets the built-in register.

import { dirname, join, resolve } from 'node:path';
import { scriptPath } from '../../core/process/script-path.ts';
import { adapterHere, isSystemFile } from '../../plan/user-files/system-file.ts';
import { entriesOf } from './find-adapters.ts';
import { configIn, directoriesFrom, findConfig, loadConfig } from './load-config.ts';
import { systemFromHere } from './system-from-here.ts';

const maxDepth = 3;
const maxNamed = 3;

/** Undefined if there is no project around. `naming` spells the argument that would select an adapter. */
export async function untestedProjectWarning(
  naming = (adapter: string): string => `--system ${adapter}`,
): Promise<string | undefined> {
  const start = "warning: this tests Faultline's built-in register, not";
  const adapter = adapterHere() ?? (await configuredAdapter());
  if (adapter !== undefined)
    return `${start} ${adapter}; if that file is your adapter, add ${naming(adapter)}`;
  // These files are not run, since the user has not asked for their projects.
  const configs = isOwnCheckout() ? [] : configsBelow();
  if (configs.length === 0) return undefined;
  return `${start} your project; to test that, run it in the directory of ${configs.join(' or ')}`;
}

/** A broken config file does not stop a test that takes nothing from it. */
async function configuredAdapter(): Promise<string | undefined> {
  try {
    const path = findConfig(process.cwd());
    if (path === undefined) return undefined;
    const { tests, fuzz } = await loadConfig(path);
    const systems = [...Object.values(tests), fuzz].flatMap((entry) => entry?.system ?? []);
    const adapter = systems.find(isSystemFile);
    return adapter && systemFromHere(adapter, dirname(path));
  } catch {
    return undefined;
  }
}

export function isOwnCheckout(): boolean {
  return directoriesFrom('.').includes(resolve(scriptPath('..')));
}

/** The first few configuration files in subdirectories. */
export function configsBelow(directory = '.', depth = maxDepth): readonly string[] {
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
