// Lists gates alongside runs, and picks the run that represents each gate.

import { existsSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { readMany } from '../../core/read-many.ts';
import {
  directories,
  gateKinds,
  latestRun,
  listRuns,
  newestFirst,
  type RunListing,
  unreadable,
} from '../../run/run-directory/list-runs.ts';
import { concludeGate, type GateVerdict, troubledTests } from './conclude-gate.ts';
import { gateFile, readGate } from './gate-directory.ts';
import { today } from './run-gate.ts';

export function isGateDirectory(path: string): boolean {
  return existsSync(join(path, gateFile));
}

/** Runs and gates, newest first. */
export async function listResults(root: string): Promise<RunListing[]> {
  const gates = await readMany(await gateDirectories(root), (directory) => gateListing(root, directory));
  return [...(await listRuns(root)), ...gates].sort(newestFirst);
}

/** The directory of the newest run or gate. Throws UsageError if there is none. */
export async function latestResult(root: string): Promise<string> {
  const [gate] = (await gateDirectories(root)).sort((a, b) => (basename(a) < basename(b) ? 1 : -1));
  if (gate === undefined) return latestRun(root);
  const run = await latestRun(root).catch(() => undefined);
  if (run === undefined) return gate;
  // A resumed gate is as new as its last run. Directories are named by their start time.
  const tests = await readMany(await directories(gate), (name) => directories(join(gate, name)));
  return [basename(gate), ...tests.flat()].some((stamp) => stamp > basename(run)) ? gate : run;
}

export interface GateResult {
  readonly verdict: GateVerdict;
  /**
   * Its first failing run, violations before other failures; in a gate that passed, its first expected violation or its last run.
   * Absent if no run shows why the gate failed, as when a required fault was never tested.
   */
  readonly run?: string;
}

/** Throws UsageError if the gate cannot be read. */
export async function gateResult(directory: string): Promise<GateResult> {
  const verdict = concludeGate(await readGate(directory), today());
  const troubled = troubledTests(verdict.tests);
  const chosen =
    verdict.conclusion === 'valid'
      ? (troubled[0] ?? verdict.tests.findLast(({ attempt }) => attempt !== undefined))
      : troubled.find(({ state }) => state !== 'expected');
  const run = chosen?.state === 'missed-limit' ? undefined : chosen?.attempt?.folder;
  // gate.json is untrusted, so reject paths that escape its directory.
  if (run === undefined || relative(directory, join(directory, run)).startsWith('..')) return { verdict };
  return { verdict, run: join(directory, run) };
}

async function gateDirectories(root: string): Promise<string[]> {
  const found = await readMany(gateKinds, async (kind) =>
    (await directories(join(root, kind))).map((stamp) => join(root, kind, stamp)),
  );
  return found.flat().filter(isGateDirectory);
}

async function gateListing(root: string, path: string): Promise<RunListing> {
  const id = relative(root, path);
  try {
    const { startedAt, cells: tests, verdict } = await readGate(path);
    const all = (field: 'workload' | 'system' | 'environment'): string =>
      [...new Set(tests.map((testCase) => testCase[field]))].join(',');
    return {
      kind: 'gate',
      path,
      id,
      startedAt,
      conclusion: verdict?.conclusion ?? 'unfinished',
      sentence: verdict?.sentence ?? '',
      workload: all('workload'),
      system: all('system'),
      environment: all('environment'),
      faults: [...new Set(tests.flatMap(({ faults }) => faults))],
    };
  } catch (error) {
    return { kind: 'gate', ...unreadable(path, id, (error as Error).message) };
  }
}
