// The directory of a project's saved findings.

import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { UsageError } from '../../../core/errors.ts';
import { type KeptFinding, parseFinding } from '../../../plan/faults/saved-finding.ts';
import { findConfig, foldersFrom, refuseAmongResults } from '../load-config.ts';

const folderName = 'faultline-findings';

export interface NamedFinding {
  readonly name: string;
  readonly path: string;
  readonly finding: KeptFinding;
}

/**
 * Searches `start` and its ancestors, up to the repository root. Falls back to the configuration file's directory, or to
 * `start`.
 */
export function findingsFolder(start: string): string {
  for (const folder of foldersFrom(start)) {
    const found = join(folder, folderName);
    if (existsSync(found)) return found;
    if (existsSync(join(folder, '.git'))) break;
  }
  const config = findConfig(start);
  return join(config === undefined ? resolve(start) : dirname(config), folderName);
}

export function findingPath(folder: string, name: string): string {
  if (!/^[A-Za-z0-9][\w.-]{0,62}$/.test(name))
    throw new UsageError(
      `--name: ${JSON.stringify(name)}; allowed: letters, digits, "-", "_" and ".", such as lost-write`,
    );
  return join(folder, `${name}.json`);
}

/** Sorted by name. Throws a UsageError that names any malformed file. */
export async function readFindings(folder: string): Promise<readonly NamedFinding[]> {
  const files = (await readdir(folder).catch(() => [])).filter((file) => file.endsWith('.json')).sort();
  // Like a configuration file, a finding can execute code.
  if (files.length > 0) refuseAmongResults(folder);
  return Promise.all(
    files.map(async (file) => {
      const path = join(folder, file);
      return {
        name: basename(file, '.json'),
        path,
        finding: parseFinding(await readFile(path, 'utf8'), path),
      };
    }),
  );
}
