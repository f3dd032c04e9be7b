// Derives a store's test from a `faultline fuzz` seed.

import { actions } from '../../../../checkers/actions/steps.ts';
import { liveness } from '../../../../checkers/faults/liveness.ts';
import { defaultDeadlineMs } from '../../../../workloads/actions.ts';
import { Stream } from '../../../core/random.ts';
import type { SavedConfig } from '../../../plan/config/saved-config.ts';
import { settings as allSettings } from '../../../plan/settings/settings.ts';
import { drawCombination } from './draw-combination.ts';
import { drawLoad, drawShape } from './draw-load.ts';
import { drawTargets } from './draw-targets.ts';
import {
  mayKeepConnections,
  nodeCount,
  type SearchedWorkload,
  type StoreSearch,
  type TrialConfig,
} from './search-space.ts';
import { occasionalFaults, stormSettings } from './storm-trial.ts';

/** The settings that a seed or the opening chooses. None of them names code or files. */
export const drawnSettings = [
  'nodes',
  'nemesis',
  'faultCalls',
  'nemesisIntervalMs',
  'shortestWaitMs',
  'maxOutageMs',
  'timeLimitMs',
  'warmUpMs',
  'rate',
  'concurrency',
  'opTimeoutMs',
  'overtimeMs',
  'startTimeoutMs',
  'recoveryTimeoutMs',
  'finalTimeoutMs',
  'values',
  'opsPerKey',
  'largeValueBytes',
  'settings',
  'skipCalls',
  'waitForResume',
  'rereadKeys',
  'followLeader',
  'keepConnections',
  'avoidRefusals',
  'killAtEnd',
] as const;

export type DrawnSettings = Pick<SavedConfig, (typeof drawnSettings)[number]>;

/** The most that any trial has which compares laps. */
const maxClientsPerNode = 10;

/** Each choice has a stream, so that a new choice does not change the others. */
export function drawTest(search: StoreSearch, seed: number): TrialConfig {
  const stream = Stream.of(seed).fork('store test');
  const combination = drawCombination(search, seed);
  const { workload, faults, nodes, settings } = combination;
  const oneOf = <const T>(what: string, choices: readonly T[]): T => stream.fork(what).source().pick(choices);
  const chance = (what: string, share: number): boolean => stream.fork(what).draw(0) < share;
  const nemesis = drawTargets(search, combination, stream);
  const load = drawShape(combination, stream);
  const chosen = settings.length > 0 && { settings: settings.map((entry) => entry.join('=')).join(',') };
  if (load === 'storm') {
    const isUsed = (fault: string): boolean => chance(`storm ${fault}`, occasionalFaults[fault] ?? 1);
    const storms = stormSettings(search, { isUsed, share: 1 });
    return trialConfig(search, workload, seed, { nodes, ...storms, ...chosen });
  }
  const skippedShare = combination.isFirst ? 0 : oneOf('skipped share', [0, 0, 1 / 3, 1 / 2]);
  const skipped = workload.skippableCalls?.filter((f) => chance(`skip ${f}`, skippedShare)) ?? [];
  // A stale leader is exposed only if requests from clients that stay with it are waiting when it resumes.
  const waits = faults.includes('pause') && chance('wait for resume', 3 / 4);
  // When most writes are the last one of their key, a lost one stays visible.
  const rereads = workload.name === 'register' && !waits && load !== 'burst' && load !== 'dense';
  // Stores detect a conflict on a new row differently than on an old one.
  const inserts = ['append', 'wr'].includes(workload.name) && chance('short-lived keys', 1 / 2);
  return trialConfig(search, workload, seed, {
    nodes,
    nemesis: nemesis.length === 0 ? ['none'] : nemesis,
    values: oneOf('values', ['unique', 'unique', 'unique', 'small']),
    ...drawLoad(load, combination, search, stream),
    ...chosen,
    skipCalls: skipped,
    ...(nodeCount(nodes) > 1 && { avoidRefusals: true }),
    ...(!faults.includes('terminate') && !search.checksLogs && { killAtEnd: true }),
    ...(waits && { waitForResume: true }),
    ...(inserts && { opsPerKey: 3 }),
    ...(rereads && { opsPerKey: 4, rereadKeys: true }),
    ...(rereads && search.canFollowLeader === true && { followLeader: true }),
    ...(mayKeepConnections(search, workload) &&
      chance('keep connections', 1 / 3) && { keepConnections: true }),
  });
}

/** Adds what all tests of the campaign have in common. */
export function trialConfig(
  search: StoreSearch,
  workload: SearchedWorkload,
  seed: number,
  { skipCalls = [], ...drawn }: DrawnSettings,
): TrialConfig {
  const skipped = [...new Set([...(workload.skippedCalls ?? []), ...skipCalls])];
  const hasRandomPartitions =
    drawn.faultCalls === undefined && drawn.nemesis?.some((entry) => entry.startsWith('partition'));
  return {
    workload: workload.name,
    ...fittedTo(search.fixed, drawn),
    ...(workload.name === actions && actionTimeouts(drawn)),
    ...(skipped.length > 0 && { skipCalls: skipped }),
    // The opening has the campaign's failovers.
    ...(hasRandomPartitions && { failoverTimeoutMs: 0 }),
    ...search.fixed,
    ...(isCrowded(drawn) && onlySafety(search.fixed)),
    stopOnCrash: true,
    ...(workload.endsEarly === true && { failFast: true }),
    seed,
  };
}

/** A correct store may limit its connections to fewer clients than a trial needs to expose a race. */
function isCrowded({ concurrency, nodes = 3 }: DrawnSettings): boolean {
  return typeof concurrency === 'number' && concurrency > maxClientsPerNode * Math.max(3, nodeCount(nodes));
}

/** Which clients get a connection is chance, so how well the store serves them after a fault shows nothing. */
function onlySafety({
  without = [],
  allow = [],
}: StoreSearch['fixed']): Pick<SavedConfig, 'without' | 'allow'> {
  return { without: [...new Set([...without, 'laps'])], allow: [...new Set([...allow, liveness])] };
}

/** Adjusts the drawn settings that depend on one which the user has fixed. */
function fittedTo(fixed: StoreSearch['fixed'], drawn: DrawnSettings): DrawnSettings {
  const { shortestWaitMs: _, ...withoutRange } = drawn;
  const { warmUpMs = 0, timeLimitMs = allSettings.timeLimitMs.default } = drawn;
  return {
    ...(fixed.nemesisIntervalMs === undefined ? drawn : withoutRange),
    ...(fixed.warmUpMs !== undefined && { timeLimitMs: timeLimitMs - warmUpMs + fixed.warmUpMs }),
    ...(fixed.timeLimitMs !== undefined && {
      warmUpMs: Math.min(warmUpMs, Math.floor(fixed.timeLimitMs / 2)),
    }),
  };
}

/** An action that times out never reaches its assertions, so a trial gives it at least as much time as a test does. */
function actionTimeouts({
  opTimeoutMs = 0,
  finalTimeoutMs = 0,
  maxOutageMs = 0,
}: DrawnSettings): DrawnSettings {
  return {
    opTimeoutMs: Math.max(opTimeoutMs, allSettings.opTimeoutMs.default),
    finalTimeoutMs: Math.max(finalTimeoutMs, defaultDeadlineMs + maxOutageMs),
  };
}
