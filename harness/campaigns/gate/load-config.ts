// Finds and loads a gate's configuration file.

import { existsSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { UsageError } from '../../core/errors.ts';
import { readJsonc } from '../../plan/config/read-jsonc.ts';
import { defaultExportOf } from '../../plan/user-files/user-file.ts';
import { type ConfigFile, type GateConfig, parseGateConfig } from './gate-config.ts';

const names = ['ts', 'mts', 'js', 'mjs', 'json', 'jsonc'].map((extension) => `faultline.config.${extension}`);

/** Files that mark a results directory. */
const results = ['run.json', 'gate.json', 'campaign.json', 'scorecard.json'];

/**
 * Searches `start` and its ancestors, up to the repository root. Throws UsageError if the file is inside a results
 * directory.
 */
export function findConfig(start: string): string | undefined {
  for (const directory of directoriesFrom(start)) {
    const found = configIn(directory);
    if (found !== undefined) {
      refuseAmongResults(found, `add --config ${found}`);
      return found;
    }
    if (existsSync(join(directory, '.git'))) return undefined;
  }
  return undefined;
}

export function configIn(directory: string): string | undefined {
  return names.map((name) => join(directory, name)).find((path) => existsSync(path));
}

/** Results may come from an untrusted source, and a configuration file can execute code. */
export function refuseAmongResults(path: string, remedy: string): void {
  const directory = directoriesFrom(dirname(path)).find((each) =>
    results.some((name) => existsSync(join(each, name))),
  );
  if (directory === undefined) return;
  throw new UsageError(`${path}: is inside the results directory ${directory}; to use it anyway, ${remedy}`);
}

/** The directory and its ancestors. */
export function directoriesFrom(start: string): readonly string[] {
  const directory = resolve(start);
  return dirname(directory) === directory ? [directory] : [directory, ...directoriesFrom(dirname(directory))];
}

/** Throws UsageError that names the file. */
export async function loadConfig(path: string): Promise<GateConfig> {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found === undefined) throw new UsageError(`--config: ${path} does not exist`);
  if (found.isDirectory())
    throw new UsageError(`--config: ${path} is a directory; pass the configuration file`);
  const config = /\.jsonc?$/i.test(path) ? await readJsonc(path) : await defaultExportOf(path, '--config');
  if (config === undefined)
    throw new UsageError(`${path}: has no default export; write: export default defineConfig({ tests: … })`);
  try {
    return parseGateConfig(config as ConfigFile);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new UsageError(`${path}: ${error.message}`, { cause: error });
  }
}
