// The directory of a project's saved findings.

import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { basename, dirname, extname, join, relative, resolve } from 'node:path';
import { type UncheckedItem, unchecked } from '../../../../checkers/unchecked-item.ts';
import { UsageError } from '../../../core/errors.ts';
import { readJsonc } from '../../../plan/config/read-jsonc.ts';
import { type KeptFinding, parseFinding } from '../../../plan/faults/saved-finding.ts';
import { readTrial, type SavedTrial } from '../../fuzz/corpus.ts';
import { directoriesFrom, findConfig, refuseAmongResults } from '../load-config.ts';
import { readScenarioFinding, type ScenarioFinding } from './scenario-finding.ts';

const directoryName = 'faultline-findings';
const extensions = ['.json', '.mjs', '.js', '.cjs', '.mts', '.ts', '.cts'];

export interface NamedFinding {
  readonly name: string;
  readonly path: string;
  /** A finding in the built-in register's own simulator is a trial, which replays exactly. */
  readonly finding: KeptFinding | ScenarioFinding | SavedTrial;
}

/**
 * Searches `start` and its ancestors, up to the repository root. Falls back to the configuration file's directory, or to
 * `start`.
 */
export function findingsDirectory(start: string): string {
  for (const directory of directoriesFrom(start)) {
    const found = join(directory, directoryName);
    if (existsSync(found)) return found;
    if (existsSync(join(directory, '.git'))) break;
  }
  const config = findConfig(start);
  return join(config === undefined ? resolve(start) : dirname(config), directoryName);
}

/** The path of a new finding, without its extension. Throws UsageError if the name is malformed or taken. */
export function newFindingPath(directory: string, name: string): string {
  if (!/^[A-Za-z0-9][\w.-]{0,62}$/.test(name))
    throw new UsageError(
      `--name: ${JSON.stringify(name)}; allowed: letters, digits, "-", "_" and ".", such as lost-write`,
    );
  const stem = join(directory, name);
  const taken = extensions.map((extension) => `${stem}${extension}`).find((path) => existsSync(path));
  if (taken !== undefined)
    throw new UsageError(
      `--name: ${relative(process.cwd(), taken)} already exists; choose another name, or remove the file`,
    );
  return stem;
}

/** Sorted by name. Throws a UsageError that names any malformed file. */
export async function readFindings(directory: string): Promise<readonly NamedFinding[]> {
  const files = (await readdir(directory).catch(() => []))
    .filter((file) => extensions.includes(extname(file).toLowerCase()))
    .sort();
  // Like a configuration file, a finding can execute code.
  if (files.length > 0) refuseAmongResults(directory, 'move the project out of that directory');
  const read = await Promise.all(files.map((file) => readFinding(join(directory, file))));
  const findings = read.filter((each) => each !== undefined);
  const [first, second] =
    Map.groupBy(findings, ({ name }) => name)
      .values()
      .find((named) => named.length > 1) ?? [];
  if (first !== undefined && second !== undefined)
    throw new UsageError(`${first.path} and ${second.path}: two findings have the same name; rename one`);
  return findings;
}

/** A gate does not look into subdirectories, which may hold helpers or retired findings, so it lists each as not checked. */
export async function skippedSubdirectories(directory: string): Promise<readonly UncheckedItem[]> {
  const entries = await readdir(directory, { withFileTypes: true }).catch(() => []);
  const why = `a gate runs only the findings at the top of ${directoryName}`;
  return entries
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => unchecked({ level: 'warning', name: `the files in ${directoryName}/${name}`, why }));
}

/** Undefined for a module that is not a finding. Throws UsageError. */
export async function readFinding(path: string): Promise<NamedFinding | undefined> {
  const isJson = extname(path).toLowerCase() === '.json';
  const finding = await (isJson ? readJsonFinding(path) : readScenarioFinding(path));
  // Its tests and their run directories are named after it.
  const name = basename(path, extname(path))
    .replaceAll(/[^\w.-]+/g, '-')
    .replace(/^[.-]+/, '');
  return finding && { name: name || 'finding', path, finding };
}

async function readJsonFinding(path: string): Promise<KeptFinding | SavedTrial> {
  const json = await readJsonc(path);
  return Object(json).trial === undefined ? parseFinding(json, path) : readTrial(path);
}
