// Hashes of the files that a simulated run depends on, so that a replay that differs can name the file that changed.

import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { isAbsolute, join, relative, resolve } from 'node:path';
import { writeJsonAtomically } from '../../core/write-atomically.ts';
import type { SimulationFacts } from '../../simulator/simulation-facts.ts';
import { hashOf, regularFileStats } from './file-hash.ts';

const fileName = 'inputs.json';
/** What may decide a store's timing, for a digest that is needed before anything has run. */
const sourcePattern = /\.(?:[cm]?[jt]s|py|rb|lua|sh|jar|class|beam|so|conf|cfg|ini|toml|ya?ml|properties)$/;
const skippedDirectories = /^(?:\.|node_modules$|faultline-)/;
/** Data and lock files, which stand for the installed packages. */
const dataPattern = /\.(?:json|lock|xml|sql)$|requirements\.txt$/;
/** The files that mark a directory as the result of a run, a campaign or a gate. */
const resultFiles = ['run.json', 'trials.jsonl', 'gate.json'];
const maxProjectEntries = 10_000;

interface Inputs {
  /** The files in the command line. */
  readonly named: readonly string[];
  /** The words of the nodes' commands, and the paths of their binaries. */
  readonly commandWords: readonly string[];
  /** The files that processes opened, or looked for. */
  readonly opened: readonly string[];
  /** The environment variables that the adapter got. */
  readonly variables: Readonly<Record<string, string>>;
}

/** Marks the entries that are variables. Their hashes are too short to reveal a secret. */
const variablePrefix = '$';

/** An opened file may be little more than a password, so its hash is short too. */
const openedHashDigits = 4;
/** In place of the hash of a file that a process looked for in vain. */
const absent = 'absent';

export async function recordInputs(
  directory: string,
  { named, commandWords, opened, variables }: Inputs,
): Promise<void> {
  const hashes = new Map<string, string | undefined>();
  for (const file of opened)
    hashes.set(file, existsSync(file) ? (await hashOf(file))?.slice(0, openedHashDigits) : absent);
  for (const file of [...named, ...commandWords.flatMap(fileOf)]) hashes.set(file, await hashOf(file));
  for (const [name, value] of Object.entries(variables))
    hashes.set(variablePrefix + name, createHash('sha256').update(value).digest('hex').slice(0, 2));
  writeJsonAtomically(join(directory, fileName), Object.fromEntries(hashes));
}

/** A run directory, and where its run was started. */
export interface PlacedRun extends Pick<SimulationFacts, 'directory' | 'project'> {
  readonly path: string;
}

/**
 * The files of the earlier run that are different now. A run that differs may not get to open them all, so they are looked up in the
 * later run's project. Those in the working directory are named relative to it.
 */
export async function changedFiles(before: PlacedRun, after: PlacedRun): Promise<string[]> {
  const [old = {}, now] = await Promise.all([readInputs(before.path), readInputs(after.path)]);
  if (now === undefined) return [];
  // A program may be installed in another directory.
  const programs = new Set(Object.values(now).filter((hash) => hash.length > absent.length));
  const names = new Map<string, string>();
  for (const [file, hash] of Object.entries(old)) {
    if (file.startsWith(variablePrefix) || programs.has(hash)) continue;
    const places = placesOf(file, before, after);
    if (hash === absent ? !places.some(existsSync) : await hasHash(places, hash)) continue;
    const inner = relative(before.directory ?? '.', file);
    const name = inner.startsWith('..') ? file : inner;
    // A program that is reached under two paths is named once.
    const key = hash.length > absent.length ? hash : file;
    if (!names.has(key)) names.set(key, hash === absent ? `${name} (new)` : name);
  }
  return [...names.values()];
}

/** Where the file may be now. One outside the project has either moved with it, or stayed. */
function placesOf(file: string, before: PlacedRun, after: PlacedRun): readonly string[] {
  const [from = '.', to = '.'] = [before.project, after.project];
  const inner = relative(from, file);
  return inner.startsWith('..') ? [resolve(to, inner), file] : [resolve(to, inner)];
}

async function hasHash(files: readonly string[], start: string): Promise<boolean> {
  return (await Promise.all(files.map(hashOf))).some((hash) => hash?.startsWith(start));
}

/** The names of the variables that were set differently, or in only one of the runs. */
export async function changedVariables(before: string, after: string): Promise<readonly string[]> {
  const [old, now] = await Promise.all([readInputs(before), readInputs(after)]);
  return Object.keys({ ...old, ...now })
    .filter((key) => key.startsWith(variablePrefix) && old?.[key] !== now?.[key])
    .map((key) => key.slice(variablePrefix.length));
}

/** Changes with the files that these absolute paths and commands on the PATH lead to. */
export async function digestOfPrograms(words: readonly string[]): Promise<string> {
  return digestOf(words.flatMap(fileOf));
}

/** Changes with any source or configuration file below these directories, outside `except`. Undefined if they hold too many files. */
export async function digestOfProject(roots: readonly string[], except: string): Promise<string | undefined> {
  const directories = new Set(roots);
  const files: string[] = [];
  let entryCount = 0;
  for (const directory of directories) {
    const entries = await readdir(directory, { withFileTypes: true }).catch(() => []);
    if (!roots.includes(directory) && entries.some(({ name }) => resultFiles.includes(name))) continue;
    entryCount += entries.length;
    if (entryCount > maxProjectEntries) return undefined;
    for (const entry of entries) {
      const path = join(directory, entry.name);
      if (!entry.isDirectory()) {
        if (sourcePattern.test(path) || dataPattern.test(path)) files.push(path);
      } else if (!skippedDirectories.test(entry.name) && path !== except) directories.add(path);
    }
  }
  return digestOf(files.toSorted());
}

async function digestOf(files: readonly string[]): Promise<string> {
  const hash = createHash('sha256');
  for (const file of files) hash.update(`${file}\0${await hashOf(file)}\0`);
  return hash.digest('hex');
}

async function readInputs(directory: string): Promise<Readonly<Record<string, string>> | undefined> {
  try {
    const saved: object = Object(JSON.parse(await readFile(join(directory, fileName), 'utf8')));
    return Object.fromEntries(Object.entries(saved).map(([key, hash]) => [key, String(hash)]));
  } catch {
    return undefined;
  }
}

/** An absolute path, or a program on the PATH. */
function fileOf(word: string): readonly string[] {
  if (isAbsolute(word)) return [word];
  const found = (process.env['PATH'] ?? '').split(':').map((directory) => resolve(directory, word));
  return found.filter((file) => regularFileStats(file) !== undefined).slice(0, 1);
}
