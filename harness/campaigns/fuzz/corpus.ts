// Trials with a finding, saved as small files. A campaign replays them before it tries new seeds.

import { existsSync, statSync } from 'node:fs';
import { mkdir, readdir, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import * as v from 'valibot';
import type { Json } from '../../../checkers/json.ts';
import { eventFaultNames } from '../../../cluster/built-in/simulator/faults/registry.ts';
import { UsageError } from '../../core/errors.ts';
import { version } from '../../core/version.ts';
import { writeJsonAtomically } from '../../core/write-atomically.ts';
import { isRunDirectory } from '../../run-directory/is-run-directory.ts';
import { migrateTrial } from '../../stored/trial.ts';
import { type ExplicitTrial, explicitTrialShape } from './register/trial/explicit-trial.ts';
import type { Finding } from './register/trial/run-trial.ts';
import { type SavedFaults, savedFaultsShape } from './register/trial/saved-faults.ts';
import { type Trial, trialShape } from './register/trial/trial.ts';

export interface SavedTrial {
  readonly trial: Trial;
  /** Replaces the calls and faults that the trial would draw. */
  readonly scenario?: ExplicitTrial;
  /** Replaces the nemesis's calls that the trial would draw. Without these and a scenario, the seed decides them. */
  readonly faults?: SavedFaults;
  readonly finding: Finding;
  /** Digest of the run with the finding, as executed by `version`. */
  readonly digest: string;
  readonly version: string;
  /** For a saved finding: the last day on which it failed. */
  readonly failedOn?: string;
}

/** Format 2 adds a scenario. */
const formats = [1, 2] as const;
export const findingShape = v.strictObject({
  kind: v.picklist(['violation', 'invariant', 'crash', 'liveness', 'storm', 'feature', 'harness']),
  summary: v.string(),
  rule: v.exactOptional(v.string()),
});
const contents = {
  trial: trialShape,
  finding: findingShape,
  digest: v.string(),
  version: v.string(),
  failedOn: v.exactOptional(v.pipe(v.string(), v.isoDate())),
};

const fileShape = v.variant('format', [
  v.strictObject({ format: v.literal(formats[0]), faults: v.exactOptional(savedFaultsShape), ...contents }),
  v.strictObject({ format: v.literal(formats[1]), scenario: explicitTrialShape, ...contents }),
]);

/** Throws UsageError with the path and the invalid field. */
export async function readTrial(path: string): Promise<SavedTrial> {
  const bad = (what: string): UsageError => new UsageError(`${path}: ${what}`);
  const text = await readFile(path, 'utf8').catch((error: NodeJS.ErrnoException) => {
    throw bad(error.code === 'ENOENT' ? 'does not exist' : `cannot be read (${error.code ?? error.message})`);
  });
  let data: Json;
  try {
    data = JSON.parse(text);
  } catch {
    throw bad('is not valid JSON; expected a trial saved by faultline fuzz');
  }
  const parsed = v.safeParse(fileShape, migrateTrial(data, eventFaultNames));
  if (parsed.success) return parsed.output;
  const [issue] = parsed.issues;
  const where = v.getDotPath(issue) ?? 'the file';
  throw bad(`${where} is ${issue.received}; expected ${issue.expected ?? 'a trial saved by faultline fuzz'}`);
}

/**
 * True for the directory of a run, false for a file. Throws UsageError for a corpus directory, because one trial has to be chosen.
 */
export async function isRunPath(path: string): Promise<boolean> {
  if (!(await isRunDirectory(path))) return false;
  const names = await readdir(path);
  const trials = names.filter((name) => name.endsWith('.json')).sort();
  if (names.includes('run.json') || trials[0] === undefined) return true;
  throw new UsageError(
    `${path}: is a directory of trials; pass one of them, such as ${join(path, trials[0])}`,
  );
}

/** Paths of the trials in the directory, sorted by name; empty if the directory does not exist. */
export async function corpusFiles(directory: string): Promise<readonly string[]> {
  const names = await readdir(directory).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return [];
    throw new UsageError(`--corpus: ${directory}: cannot be read (${error.code ?? error.message})`);
  });
  return names
    .filter((name) => name.endsWith('.json'))
    .sort()
    .map((name) => join(directory, name));
}

/** Returns the path. Saving the same trial again replaces the file. */
export async function saveTrial(
  directory: string,
  { trial, faults, digest }: Pick<SavedTrial, 'trial' | 'faults' | 'digest'>,
  finding: Finding,
): Promise<string> {
  const mutant = trial.mutant === undefined ? '' : `-${trial.mutant}`;
  const path = join(directory, `${finding.kind}${mutant}-${trial.seed}.json`);
  const kept = { format: formats[0], trial, faults, finding, digest, version: version() };
  await writeTrial(path, kept);
  return path;
}

/** Saves the scenario beside its trial: `x.json` becomes `x.shrunk.json`. Returns the path. */
export async function saveShrunk(
  beside: string,
  { trial, scenario, finding, digest }: Required<Omit<SavedTrial, 'faults' | 'version' | 'failedOn'>>,
): Promise<string> {
  const path = beside.replace(/(\.shrunk)?(\.json)?$/, '.shrunk.json');
  await writeTrial(path, { format: formats[1], trial, scenario, finding, digest, version: version() });
  return path;
}

/** In the run directory of a trial of the built-in register. */
export const trialFile = 'trial.json';

/** The trial file that `path` is or holds; undefined for other runs. */
export function trialFileOf(path: string): string | undefined {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() === true)
    return path.endsWith('.json') ? path : undefined;
  return existsSync(join(path, trialFile)) ? join(path, trialFile) : undefined;
}

export async function writeTrial(path: string, kept: object): Promise<void> {
  try {
    await mkdir(dirname(path), { recursive: true });
    // Shards on other machines may read the same directory.
    writeJsonAtomically(path, kept);
  } catch (error) {
    throw new UsageError(`${path}: cannot be written (${(error as Error).message})`);
  }
}
