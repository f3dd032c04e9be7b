// Turns the parts of the opening into tests. After the first, their seeds follow from the campaign's.

import type { Json } from '../../../../../checkers/json.ts';
import { defined } from '../../../../core/defined.ts';
import { traitsOf } from '../../../../core/environment-traits.ts';
import { awaitWriteCall, majorityWaitMs } from '../../../../nemesis/await-write.ts';
import { faultBands } from '../../../../nemesis/registry.ts';
import { settings as allSettings } from '../../../../plan/settings/settings.ts';
import type { Shard } from '../../../runner/shard.ts';
import { smallestOf } from '../draw-combination.ts';
import { assumedTiming, timeoutsFor } from '../draw-load.ts';
import { type DrawnSettings, trialConfig } from '../draw-test.ts';
import { faultOf, isPacedByUser, type SearchedWorkload, type TrialConfig } from '../search-space.ts';
import { stormSettings } from '../storm-trial.ts';
import type { OpeningSearch } from './aims.ts';
import { laterParts } from './part-list.ts';
import {
  awaitBriefly,
  awaitMajority,
  firstPart,
  lengthOf,
  lossWorkloads,
  type Script,
  type Step,
} from './parts.ts';

export interface OpeningTest {
  /** The names of the parts that it runs on one cluster. */
  readonly parts: readonly string[];
  readonly config: TrialConfig;
  /** An estimate, with the waits. */
  readonly lengthMs: number;
}

/** The first trial has this seed. The others lie outside the ranges that campaigns commonly run. */
export const firstSeed = 0;
const laterSeeds = 4_000_000_001;
/** A campaign has one block of those, with a seed for each part's number. */
const blocks = { size: 100, count: 2_000_000 };

/** How many it has depends on what the first one measures. */
export function maxOpeningTests(search: OpeningSearch): number {
  return 1 + (isPacedByUser(search) ? 0 : laterParts.length);
}

export function isOpeningSeed(seed: number): boolean {
  return seed === firstSeed || (seed >= laterSeeds && seed < laterSeeds + blocks.size * blocks.count);
}

/** Long enough for the traffic to show who leads. */
const defaultWarmUpMs = 1_000;
/** Some stores take half a minute to replace their leader. */
const maxFailoverMs = 45_000;
const briefWaitMs = 5_000;
/** Waiting costs little in virtual time. */
const firstTimeouts = {
  simulated: { overtimeMs: maxFailoverMs, startTimeoutMs: 300_000 },
  real: { overtimeMs: 15_000 },
};
const firstLoad = { rate: 40, opTimeoutMs: 1_000 };
/** For stores that are too slow for the first trial's timeout. */
export const patientLoad = { rate: 5, opTimeoutMs: 10_000 };
const whole: Shard = { index: 1, count: 1 };
const operationsPerPart = 400;
const rates = { min: 10, max: 100 };

/** It measures the store, so it keeps its own length and waits, whatever the user's flags say. */
export function firstTest(search: OpeningSearch, load = firstLoad): OpeningTest {
  const { timeLimitMs: _limit, overtimeMs: _overtime, rate = Infinity, ...fixed } = search.fixed;
  const script = firstPart(search);
  const isSimulated = traitsOf(fixed.environment ?? 'sim').hasVirtualTime;
  const config = configOf({ ...search, fixed }, script, chooseWorkload(search, script, []), firstSeed, {
    ...(search.timing && timeoutsFor(search.timing, 0)),
    ...firstTimeouts[isSimulated ? 'simulated' : 'real'],
    opTimeoutMs: Math.max(load.opTimeoutMs, 8 * (search.timing?.latencyMs ?? 0)),
    rate: Math.min(rate, load.rate),
  });
  return { parts: [script.name], config, lengthMs: lengthOf(search, [defaultWarmUpMs, ...script.steps]) };
}

/** A shard's tests after the first. If a cluster is expensive to start, the parts with the same settings share one. */
export function laterTests(search: OpeningSearch, { index, count }: Shard = whole): readonly OpeningTest[] {
  if (isPacedByUser(search)) return [];
  const blockStart = laterSeeds + blocks.size * (Math.max(0, search.campaignSeed - 1) % blocks.count);
  const used = [chooseWorkload(search, firstPart(search), [])];
  const parts = laterParts.flatMap(({ script: write, number, ...part }) => {
    const script = write(search);
    if (script.steps.length === 0 && script.storms === undefined) return [];
    const workload = chooseWorkload(search, script, used);
    if (script.onlyWorkload === undefined) used.push(workload);
    // Shards may measure different timings, and so leave out different parts. A part's number is the same for all.
    return (number + 1) % count === index - 1 ? { ...part, script, workload, seed: blockStart + number } : [];
  });
  const isExpensive = (search.stretch ?? 1) > 1;
  const needsOwnCluster = ({ storms, hasSmallThresholds, settings, load }: Script): boolean =>
    storms !== undefined || hasSmallThresholds === true || settings !== undefined || load !== undefined;
  const groups = Map.groupBy(parts, ({ seed, script }) =>
    isExpensive && !needsOwnCluster(script) ? 'shared' : seed,
  );
  return [...groups.values()].map((group) => {
    const [{ script: first, workload, seed }] = group as [(typeof parts)[number]];
    const script = { ...first, steps: group.flatMap((part) => part.script.steps) };
    const storm = script.storms && stormSettings(search, script.storms);
    const lengthMs = storm?.timeLimitMs ?? lengthOf(search, [defaultWarmUpMs, ...script.steps]);
    const scripts = group.map((part) => part.script);
    const config = configOf(search, script, workload, seed, storm ?? loadOf(search, scripts, lengthMs));
    return { parts: group.map(({ name }) => name), config, lengthMs };
  });
}

/** A test from the corpus keeps its parts if the opening found it. */
export function withParts(
  search: OpeningSearch,
  config: TrialConfig,
): Pick<OpeningTest, 'config'> & Partial<Pick<OpeningTest, 'parts'>> {
  const campaignSeed = 1 + Math.floor((config.seed - laterSeeds) / blocks.size);
  // A drawn trial may have the first one's seed, but does not script its faults.
  const tests =
    config.seed === firstSeed && config.faultCalls === undefined
      ? []
      : [firstTest(search), ...laterTests({ ...search, campaignSeed })];
  return { config, ...defined({ parts: tests.find((test) => test.config.seed === config.seed)?.parts }) };
}

function loadOf(search: OpeningSearch, scripts: readonly Script[], lengthMs: number): DrawnSettings {
  const { timing = assumedTiming } = search;
  const outageMs = Math.max(...scripts.map((script) => script.outageMs ?? 0));
  const timeouts = timeoutsFor(timing, outageMs);
  // Clients slow down during an outage that has its own trial.
  const isOutage = outageMs > 0 && scripts.length === 1;
  const rate = (1_000 * operationsPerPart * scripts.length) / lengthMs;
  return {
    ...timeouts,
    ...(isOutage && { maxOutageMs: outageMs }),
    opTimeoutMs: Math.round(Math.max(scripts[0]?.opTimeoutMs ?? 500, 8 * timing.latencyMs)),
    rate: Math.round(
      Math.min(rates.max, Math.max(...scripts.map(({ minRate = rates.min }) => minRate), rate)),
    ),
    ...scripts[0]?.load,
  };
}

/** Without a preference, the workloads take turns, and one with many different calls comes more often. */
function chooseWorkload(
  { workloads }: OpeningSearch,
  { onlyWorkload, workloads: preferred = [] }: Script,
  used: readonly SearchedWorkload[],
): SearchedWorkload {
  const need = (workload: SearchedWorkload): number =>
    Math.max(3, workload.calls ?? 0) / (used.filter((each) => each === workload).length + 1);
  const [best = { name: 'register' }] = [
    ...[onlyWorkload, ...preferred].flatMap((name) => workloads.filter((workload) => workload.name === name)),
    ...workloads.toSorted((a, b) => need(b) - need(a)),
  ];
  return best;
}

function configOf(
  search: OpeningSearch,
  {
    steps,
    workloads,
    hasSmallThresholds,
    settings: chosen = {},
    concurrency = 12,
    hasShortLivedKeys,
  }: Script,
  workload: SearchedWorkload,
  seed: number,
  load: DrawnSettings,
): TrialConfig {
  const { nodes = 3, nodeNames, fixed } = search;
  const { warmUpMs = defaultWarmUpMs } = fixed;
  const { recoveryTimeoutMs = load.recoveryTimeoutMs ?? allSettings.recoveryTimeoutMs.default } = fixed;
  const { calls, endMs } = callsOf(steps, warmUpMs, majorityWaitMs(recoveryTimeoutMs));
  const settings = Object.entries(search.settings ?? {}).map(
    ([name, values]) =>
      `${name}=${chosen[name] ?? ((hasSmallThresholds && smallestOf(values)) || values[0])}`,
  );
  const looksForLoss = hasShortLivedKeys ?? workloads?.some((name) => name === lossWorkloads[0]) === true;
  return trialConfig({ ...search, fixed }, workload, seed, {
    nodes,
    nemesis: entriesOf(steps),
    warmUpMs,
    timeLimitMs: Math.max(endMs, warmUpMs + defaultWarmUpMs * Number(calls.length === 0)) + 1,
    concurrency,
    ...(!search.checksLogs && { killAtEnd: true }),
    ...load,
    ...defined({
      faultCalls: calls.length === 0 ? undefined : JSON.stringify(calls),
      settings: settings.length === 0 ? undefined : settings.join(','),
    }),
    ...(nodeNames.length > 1 && { avoidRefusals: true }),
    // When most writes are the last one of their key, a lost one stays visible.
    ...(looksForLoss && workload.name === 'register' && { opsPerKey: 4, rereadKeys: true }),
    // Stores detect a conflict on a new row differently than on an old one.
    ...(['append', 'wr'].includes(workload.name) && { opsPerKey: 3 }),
  });
}

/** The list for `--fault-calls`. */
function callsOf(steps: readonly Step[], startMs: number, majorityMs: number) {
  const calls: Json[] = [];
  let atMs = startMs;
  for (const step of steps) {
    if (typeof step === 'number') atMs += step;
    else if (step === awaitWriteCall) calls.push([atMs, step]);
    else if (step === awaitMajority) calls.push([atMs, awaitWriteCall, majorityMs]);
    else if (step === awaitBriefly) calls.push([atMs, awaitWriteCall, briefWaitMs]);
    else {
      const { entry, value } = 'inject' in step ? step.inject : step.heal;
      for (const { from, to } of faultBands([faultOf(entry)]))
        calls.push('inject' in step ? [atMs, from[0] ?? '', value] : [atMs, to[0] ?? '']);
    }
  }
  return { calls, endMs: atMs };
}

/** A fault cannot be named both with and without a target. */
function entriesOf(steps: readonly Step[]): readonly string[] {
  const entries = steps.flatMap((step) =>
    typeof step === 'object' && 'inject' in step ? step.inject.entry : [],
  );
  const named = entries.map((entry) => (entries.includes(faultOf(entry)) ? faultOf(entry) : entry));
  return named.length === 0 ? ['none'] : [...new Set(named)];
}
