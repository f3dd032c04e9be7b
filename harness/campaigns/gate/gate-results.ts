// Lists gates and fuzz campaigns alongside runs, and picks the run that represents each.

import { existsSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import type { Conclusion } from '../../../checkers/checklist.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { readMany } from '../../core/read-many.ts';
import {
  directories,
  gateKinds,
  latestRun,
  listMinimizedRuns,
  listRuns,
  newestFirst,
  type RunListing,
  unreadable,
} from '../../run-directory/list-runs.ts';
import { representativeRun } from '../fuzz/campaign.ts';
import { campaignKind, isCampaignDirectory, readCampaign } from '../fuzz/campaign-directory.ts';
import { exercisedNames } from '../fuzz/reports/campaign-facts.ts';
import { today } from '../runner/expected-violations.ts';
import { concludeGate, testsNotValid } from './conclude-gate.ts';
import type { Gate } from './gate.ts';
import { campaignDirectoryOf, gateFile, readGate } from './gate-directory.ts';
import { gateHeadline, gateSentence } from './reports/gate-headline.ts';
import { mutantOf } from './reports/test-names.ts';
import { verdictSoFar } from './unfinished-gate.ts';

export function isGateDirectory(path: string): boolean {
  return existsSync(join(path, gateFile));
}

/** Whether the directory holds many runs. */
export function isSeriesDirectory(path: string): boolean {
  return isGateDirectory(path) || isCampaignDirectory(path);
}

/** Runs, gates, campaigns and the results of `why`, newest first. */
export async function listResults(root: string): Promise<RunListing[]> {
  const series = await readMany(await seriesDirectories(root), (directory) =>
    isGateDirectory(directory) ? gateListing(root, directory) : campaignListing(root, directory),
  );
  // `listRuns` reports a directory that cannot be read.
  const minimized = await listMinimizedRuns(root).catch(() => []);
  return [...(await listRuns(root)), ...minimized, ...series].sort(newestFirst);
}

/** The directory of the newest run, gate or campaign. Throws UsageError if there is none. */
export async function latestResult(root: string): Promise<string> {
  const [series] = (await seriesDirectories(root)).sort((a, b) => (basename(a) < basename(b) ? 1 : -1));
  if (series === undefined) return latestRun(root);
  const run = await latestRun(root).catch(() => undefined);
  if (run === undefined) return series;
  // A resumed gate is as new as its last run. Directories are named by their start time.
  const tests = await readMany(await directories(series), (name) => directories(join(series, name)));
  const stamps = [basename(series), ...tests.flat()].filter((name) => /^\d/.test(name));
  return stamps.some((stamp) => stamp > basename(run)) ? series : run;
}

export interface SeriesResult {
  readonly kind: 'gate' | 'campaign';
  readonly verdict: { readonly conclusion: Conclusion; readonly sentence: string };
  /**
   * The first failing run, violations before other failures and simulated ones before others; in a gate that passed, its first expected violation or its last
   * run. Absent if no run shows why it failed, as when a required fault was never tested.
   */
  readonly run?: string | undefined;
}

/** Throws UsageError if the gate or campaign cannot be read. */
export async function seriesResult(directory: string): Promise<SeriesResult> {
  if (!isGateDirectory(directory)) {
    const campaign = await readCampaign(directory);
    const run = representativeRun(campaign);
    return { kind: 'campaign', verdict: campaign.verdict, run: run && join(directory, run) };
  }
  const verdict = concludeGate(await readGate(directory), today());
  const { conclusion, campaign, tests } = verdict;
  const notValid = testsNotValid(tests);
  const chosen =
    conclusion === 'valid'
      ? (notValid[0] ?? tests.findLast(({ attempt }) => attempt !== undefined))
      : notValid.find(({ state }) => state !== 'expected');
  const folder = chosen?.state === 'missed-limit' ? undefined : chosen?.attempt?.folder;
  // gate.json is untrusted, so reject paths that escape its directory.
  const isInside = folder !== undefined && !relative(directory, join(directory, folder)).startsWith('..');
  const run = isInside ? join(directory, folder) : undefined;
  const trial = campaign?.verdict.conclusion === conclusion ? representativeRun(campaign) : undefined;
  const isTestWorst =
    run !== undefined &&
    (chosen?.state === conclusion || chosen?.state === 'expected') &&
    chosen.state !== 'valid';
  // Minimizing a run that replays exactly takes seconds, and one in real time may never succeed.
  const isTrialBetter =
    conclusion === 'violation' &&
    traitsOf(campaign?.plan.environment ?? 'local').isDeterministic &&
    !traitsOf(chosen?.testCase.environment ?? 'sim').isDeterministic;
  return {
    kind: 'gate',
    verdict,
    run:
      trial === undefined || (isTestWorst && !isTrialBetter)
        ? run
        : join(campaignDirectoryOf(directory), trial),
  };
}

async function seriesDirectories(root: string): Promise<string[]> {
  const found = await readMany([...gateKinds, campaignKind], async (kind) =>
    (await directories(join(root, kind))).map((stamp) => join(root, kind, stamp)),
  );
  return found.flat().filter(isSeriesDirectory);
}

async function campaignListing(root: string, path: string): Promise<RunListing> {
  const id = relative(root, path);
  try {
    const campaign = await readCampaign(path);
    const { startedAt, plan, ended, verdict } = campaign;
    const { system, environment, mutant, space } = plan;
    return {
      kind: 'campaign',
      path,
      id,
      startedAt,
      conclusion:
        ended === undefined && verdict.conclusion !== 'violation' ? 'unfinished' : verdict.conclusion,
      sentence: verdict.sentence,
      reason: verdict.reason,
      workload: (space['workloads'] ?? []).join(','),
      system,
      environment,
      faults: exercisedNames(campaign, 'faults'),
      ...(mutant !== undefined && { mutant }),
    };
  } catch (error) {
    return { kind: 'campaign', ...unreadable(path, id, (error as Error).message) };
  }
}

async function gateListing(root: string, path: string): Promise<RunListing> {
  const id = relative(root, path);
  try {
    const gate = await withRunningCampaign(await readGate(path), path);
    const { startedAt, cells, results, campaign } = gate;
    const fuzzed =
      campaign?.plan.space['workloads']?.map((workload) => ({ ...campaign.plan, workload })) ?? [];
    const faults = [
      ...cells.flatMap((test) => (results[test.name] === undefined ? [] : test.faults)),
      ...(campaign === undefined ? [] : exercisedNames(campaign, 'faults')),
    ];
    const tests = [...cells, ...fuzzed];
    const mutants = mutantsOf(gate);
    const all = (field: 'workload' | 'system' | 'environment'): string =>
      [...new Set(tests.map((testCase) => testCase[field]))].join(',');
    return {
      kind: 'gate',
      path,
      id,
      startedAt,
      ...listedVerdict(gate),
      workload: all('workload'),
      system: all('system'),
      environment: all('environment'),
      faults: [...new Set(faults)],
      ...(mutants.length > 0 && { mutant: mutants.join(',') }),
    };
  } catch (error) {
    return { kind: 'gate', ...unreadable(path, id, (error as Error).message) };
  }
}

/** gate.json gets the campaign only when that has ended. */
async function withRunningCampaign(gate: Gate, path: string): Promise<Gate> {
  const directory = campaignDirectoryOf(path);
  if (gate.verdict !== undefined || !isCampaignDirectory(directory)) return gate;
  return { ...gate, campaign: await readCampaign(directory) };
}

function mutantsOf({ cells, fuzz, campaign }: Gate): readonly string[] {
  const fuzzed = campaign?.plan.mutant ?? fuzz?.['mutant']?.toString();
  return [...new Set([...cells.map(mutantOf), fuzzed].filter((name) => name !== undefined))];
}

function listedVerdict(gate: Gate): Pick<RunListing, 'conclusion' | 'sentence' | 'reason'> {
  const day = gate.startedAt.slice(0, 10);
  if (gate.verdict === undefined) {
    const { conclusion, sentence, reason } = verdictSoFar(gate, day);
    return { conclusion: conclusion === 'violation' ? conclusion : 'unfinished', sentence, reason };
  }
  const { conclusion, sentence, reason } = gate.verdict;
  // The counts of an unknown gate, such as "2 tests: 2 valid", would read as a pass.
  const verdict = conclusion === 'unknown' ? concludeGate(gate, day) : undefined;
  return verdict?.conclusion === 'unknown'
    ? { conclusion, sentence: gateSentence(verdict), reason: gateHeadline(verdict) }
    : { conclusion, sentence, reason };
}
