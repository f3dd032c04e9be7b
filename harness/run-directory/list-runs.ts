// Lists the runs below a directory, from their run.json files.

import { existsSync } from 'node:fs';
import { readdir, readFile, realpath, stat } from 'node:fs/promises';
import { join, relative } from 'node:path';
import type { Conclusion } from '../../checkers/checklist.ts';
import type { VerdictSentence } from '../api/run.ts';
import { UsageError } from '../core/errors.ts';
import { conclusions } from '../core/exit-codes.ts';
import { readMany } from '../core/read-many.ts';
import { migrateRun } from '../stored/run.ts';
import { withReason } from '../stored/verdict-sentence.ts';
import { explanationFile, readExplanation } from './explanation.ts';

export interface RunListing extends VerdictSentence {
  /** Absent for a single run. A gate or a fuzz campaign has the workloads, systems, environments and mutants of all its tests, separated by commas. */
  readonly kind?: 'gate' | 'campaign';
  readonly path: string;
  /** Relative to the directory of runs: `<name>/<timestamp>`. */
  readonly id: string;
  /** ISO 8601; empty if unknown. */
  readonly startedAt: string;
  /** `unfinished`: still running, or killed before it was checked. `unreadable`: its run.json is damaged. */
  readonly conclusion: Conclusion | 'unfinished' | 'unreadable';
  readonly workload: string;
  readonly system: string;
  readonly environment: string;
  readonly faults: readonly string[];
  readonly mutant?: string;
  readonly seed?: number;
  /** Only for a run that `why` has minimized. */
  readonly cause?: string;
}

/** Newest first; empty if the directory does not exist. */
export async function listRuns(root: string): Promise<RunListing[]> {
  const found = await runDirectories(root);
  const listings = await readMany(found, (path) => runListing(root, path));
  return listings.filter((run) => run !== undefined).sort(newestFirst);
}

export function newestFirst(a: RunListing, b: RunListing): number {
  return a.startedAt < b.startedAt ? 1 : a.startedAt > b.startedAt ? -1 : a.id < b.id ? 1 : -1;
}

/** The directories that hold gates. The runs of `test --repeat` are stored as a gate too. */
export const gateKinds: readonly string[] = ['gate', 'repeat'];

/** The runs made by gates and repetitions: `gate/<timestamp>/<test>/<timestamp>`. */
export async function listGateRuns(root: string): Promise<RunListing[]> {
  const series = await below(gateKinds.map((kind) => join(root, kind)));
  const runs = await below(await below(series));
  const listings = await readMany(runs, (path) => runListing(root, path));
  return listings.filter((run) => run !== undefined);
}

/** The runs in which `why` has saved a cause: `why/<timestamp>/<rerun>/<timestamp>`, or one level above. */
export async function listMinimizedRuns(root: string): Promise<RunListing[]> {
  const reruns = await below(await below([join(root, 'why')]));
  const explained = [...reruns, ...(await below(reruns))].filter((path) =>
    existsSync(join(path, explanationFile)),
  );
  const listings = await readMany(explained, async (path) => {
    const listing = await runListing(root, path);
    const cause = (await readExplanation(path, () => {}))?.sentence;
    return listing && { ...listing, ...(cause !== undefined && { cause }) };
  });
  return listings.filter((run) => run !== undefined);
}

async function below(parents: readonly string[]): Promise<string[]> {
  const children = await readMany(parents, async (parent) =>
    (await directories(parent)).map((name) => join(parent, name)),
  );
  return children.flat();
}

/** The directory of the latest run. Throws UsageError if there is none. */
export async function latestRun(root: string): Promise<string> {
  const linked = await realpath(join(root, 'latest')).catch(() => undefined);
  if (linked !== undefined) return linked;
  const [latest] = await listRuns(root);
  if (latest !== undefined) return latest.path;
  throw new UsageError(
    `${root}: no runs found; pass a run directory, or use --out to name the directory that holds your runs`,
  );
}

async function runDirectories(root: string): Promise<string[]> {
  const names = await directories(root);
  const runs = await readMany(names, async (name) => {
    const directory = join(root, name);
    // An unreadable directory is listed as a run, with the error.
    const below = await directories(directory).catch(() => undefined);
    return below === undefined ? [directory] : below.map((run) => join(directory, run));
  });
  return runs.flat();
}

/** Without links, such as `latest`. */
export async function directories(path: string): Promise<string[]> {
  try {
    const entries = await readdir(path, { withFileTypes: true });
    return entries.filter((entry) => entry.isDirectory()).map((entry) => entry.name);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw new UsageError(`${path}: cannot be read (${(error as Error).message})`);
  }
}

/** Undefined if the directory has neither a run.json nor a history. */
export async function runListing(root: string, path: string): Promise<RunListing | undefined> {
  const file = join(path, 'run.json');
  const id = relative(root, path);
  let text: string;
  try {
    text = await readFile(file, 'utf8');
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (code !== 'ENOENT' && code !== 'ENOTDIR') return unreadable(path, id, `cannot be read (${code})`);
    const isRun = await stat(join(path, 'history.jsonl')).catch(() => undefined);
    return isRun === undefined ? undefined : unreadable(path, id, 'run.json is missing');
  }
  try {
    const listing = listingOf(path, id, migrateRun(JSON.parse(text)));
    return listing.conclusion === 'unfinished' ? await checkedLater(listing) : listing;
  } catch (error) {
    return unreadable(path, id, (error as Error).message);
  }
}

/** An interrupted run has no verdict in run.json, but may have one in its results if it was checked later. */
async function checkedLater(listing: RunListing): Promise<RunListing> {
  try {
    const results = members(
      JSON.parse(await readFile(join(listing.path, 'results.json'), 'utf8')) as unknown,
    );
    const conclusion = conclusions.find((each) => each === results['verdict']);
    return conclusion === undefined
      ? listing
      : { ...listing, conclusion, ...sentenceIn(withReason(results)) };
  } catch {
    return listing;
  }
}

function listingOf(path: string, id: string, json: unknown): RunListing {
  const run = members(json);
  const plan = members(run['plan']);
  const verdict = members(run['verdict']);
  const conclusion = conclusions.find((each) => each === verdict['conclusion']);
  const faults = Array.isArray(plan['faults']) ? (plan['faults'] as readonly unknown[]) : [];
  return {
    path,
    id,
    // All simulated runs have the same start date, so the date of creation is preferred.
    startedAt: text(run['madeAt'] ?? run['startedAt']),
    conclusion: conclusion ?? 'unfinished',
    ...sentenceIn(verdict),
    workload: text(plan['workload']),
    system: text(members(plan['system'])['name']),
    environment: text(plan['environment']),
    faults: faults.map((fault) => text(members(fault)['name'])),
    ...(typeof plan['mutant'] === 'string' && { mutant: plan['mutant'] }),
    ...(typeof plan['seed'] === 'number' && { seed: plan['seed'] }),
  };
}

export function unreadable(path: string, id: string, why: string): RunListing {
  const nothing = { startedAt: '', workload: '', system: '', environment: '', faults: [] };
  return { path, id, conclusion: 'unreadable', sentence: why, reason: why, ...nothing };
}

function members(json: unknown): Readonly<Record<string, unknown>> {
  return typeof json === 'object' && json !== null ? (json as Record<string, unknown>) : {};
}

function text(value: unknown): string {
  return typeof value === 'string' ? value : '';
}

function sentenceIn({ sentence, reason }: Readonly<Record<string, unknown>>): VerdictSentence {
  return { sentence: text(sentence), reason: text(reason) };
}
