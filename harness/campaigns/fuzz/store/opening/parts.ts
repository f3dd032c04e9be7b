// What the opening of every campaign does: a few short scripts, each aimed at one class of bugs.

import { stormFault } from '../../../../facts/storm-conditions.ts';
import { awaitWriteCall } from '../../../../nemesis/await-write.ts';
import { settings } from '../../../../plan/settings/settings.ts';
import { smallestOf } from '../draw-combination.ts';
import { affordableMs, assumedTiming } from '../draw-load.ts';
import type { DrawnSettings } from '../draw-test.ts';
import { isPacedByUser } from '../search-space.ts';
import { occasionalFaults, type StormKind } from '../storm-trial.ts';
import { canHaveTheme, stormFaults } from '../trial-themes.ts';
import {
  type Aim,
  atAll,
  atAnyNode,
  atBackend,
  atLeader,
  atRole,
  firstAim,
  type OpeningSearch,
} from './aims.ts';

/** A wait for a write that outlasts the recovery timeout, since a healthy majority owes one. */
export const awaitMajority = 'await-majority';

/** A short wait for a write, for a store that may never replace its leader. */
export const awaitBriefly = 'await-briefly';

/** A pause in milliseconds, a wait until a write succeeds, an injection, or its heal. */
export type Step =
  | number
  | typeof awaitWriteCall
  | typeof awaitMajority
  | typeof awaitBriefly
  | { readonly inject: Aim }
  | { readonly heal: Aim };

export interface Script {
  /** Empty if the system or the user's flags do not allow the part. */
  readonly steps: readonly Step[];
  /** Storms take the place of the steps. */
  readonly storms?: StormKind;
  /** The workloads that show its bugs soonest, the best first. */
  readonly workloads?: readonly string[];
  /** It needs this workload, which does not count as that workload's turn. */
  readonly onlyWorkload?: string;
  /** Its settings have their smallest values instead of their defaults. */
  readonly hasSmallThresholds?: boolean;
  /** Each register gets only a few calls, and is read again later. Parts that look for lost writes always have that. */
  readonly hasShortLivedKeys?: boolean;
  /** These settings have these values. */
  readonly settings?: Readonly<Record<string, string>>;
  /** These take the place of the test settings that the opening would choose. */
  readonly load?: DrawnSettings;
  readonly concurrency?: number;
  readonly minRate?: number;
  readonly opTimeoutMs?: number;
  readonly outageMs?: number;
}

/** A power loss destroys all that a kill does, and also what was written but not synced. */
export const losses = ['power', 'kill'];
export const crashes = ['kill', 'power', 'terminate'];
/** A node that goes silent takes longest to detect, and a power loss also shows a restart. */
const measuringFaults = ['power', 'pause', 'freeze', 'kill', 'terminate', 'partition'];
/** Their last reads show every write. */
export const lossWorkloads = ['append', 'wr', 'log', 'kv', 'set'];

/** Without elections, only the calls in progress are at risk, and the next call on a key hides most damage. */
export const leaderlessLoad: Omit<Script, 'steps'> = {
  workloads: ['register', 'kv'],
  opTimeoutMs: 2_000,
  load: { rate: 300 },
  hasShortLivedKeys: true,
};

/** Long enough for clients to try their calls. */
export const briefMs = 300;
/** Stores that sync in the background commonly do so once a second. */
const loadMs = 1_200;
/** A service may retry at once, lose a lease meanwhile, or back off. */
const downtimesMs = [briefMs, 3_000, 100, 2_500, 1_000, 3_500];
/** Long enough for a service to reconnect, and to work off what has piled up. */
const settlingMs = 4_000;
const outagesMs = { min: 15_000, max: 45_000 };
const rounds = { min: 2, max: 6 };

/** Keeps the fault in force during the steps, and waits for the store to serve again. */
export function strike(aim: Aim | undefined, ...during: readonly Step[]): readonly Step[] {
  return aim === undefined ? [] : [{ inject: aim }, ...during, { heal: aim }, awaitWriteCall];
}

/** As many rounds as the store's cost allows. Each waits for the store to get over a fault. */
export function repeated(
  search: OpeningSearch,
  round: (index: number) => readonly Step[],
  maxRounds = rounds.max,
): readonly Step[] {
  const count = Math.floor((affordableMs(search) / lengthOf(search, [...round(0), ...round(1)])) * 2);
  const length = Math.min(maxRounds, Math.max(rounds.min, count));
  return Array.from({ length }, (_, index) => round(index)).flat();
}

/** An estimate, with the waits. */
export function lengthOf({ timing = assumedTiming }: OpeningSearch, steps: readonly Step[]): number {
  const { startMs, recoveryMs = startMs, failoverMs = recoveryMs } = timing;
  const msOf = (step: Step): number =>
    typeof step === 'number' ? step : typeof step === 'string' ? (failoverMs + recoveryMs) / 2 : 0;
  return steps.reduce<number>((sum, step) => sum + msOf(step), 0);
}

function blackout(search: OpeningSearch): readonly Step[] {
  const aim = firstAim(search, losses, atAll);
  return aim === undefined ? [] : [loadMs, ...strike(aim, briefMs)];
}

/** The aim of the first trial's fault from which the campaign measures a failover and a recovery. */
export function measuringAim(search: OpeningSearch): Aim | undefined {
  return firstAim(
    search,
    measuringFaults,
    (_, fault) => atLeader(search, fault) ?? atBackend(search, fault) ?? atAnyNode(search, fault),
  );
}

export function isAtLeader(aim: Aim | undefined): boolean {
  return aim?.entry.endsWith(':leader') === true;
}

/** Storms take their pace from three failovers, since any one may be slow. A partition saves the cost of a restart. */
function furtherFailovers(search: OpeningSearch): readonly Step[] {
  const first = measuringAim(search);
  const mayStorm = stormFaults(search).length > 0 && !isPacedByUser(search);
  if (!mayStorm || !isAtLeader(first) || search.hasFixedPrimary) return [];
  const aim = firstAim(search, ['partition'], atLeader) ?? first;
  const failover = [briefMs, ...strike(aim, search.declaresMajority ? awaitWriteCall : awaitBriefly)];
  return [...failover, ...failover];
}

/**
 * It runs before anything is known about the store. All nodes fail at once, so that no replica can make up for a write that none of
 * them has synced. Then the leader stays away until another node has taken over.
 */
export function firstPart(search: OpeningSearch): Script & { readonly name: string } {
  const aim = measuringAim(search);
  const measuring =
    aim === undefined ? [] : [briefMs, ...strike(aim, isAtLeader(aim) ? awaitWriteCall : briefMs)];
  const loss = firstAim(search, losses, atAll)?.entry;
  const name =
    loss === undefined ? 'first fault' : loss.startsWith('power') ? 'power loss' : 'crash of all nodes';
  const steps = [...blackout(search), ...measuring, ...furtherFailovers(search)];
  return { name, steps, workloads: lossWorkloads };
}

/** One node after another gets the first of these faults, unless storms strike with it. Services get their restarts in another part. */
export function repeatedFault(faults: readonly string[], faultMs: number, maxRounds = rounds.max) {
  return (search: OpeningSearch): Script => {
    const isNeeded = search.roles.length < 2 && !stormsStrikeWith(search, faults);
    const aim = isNeeded ? firstAim(search, faults, atAnyNode) : undefined;
    const steps =
      aim === undefined ? [] : repeated(search, () => [briefMs, ...strike(aim, faultMs)], maxRounds);
    return { steps, workloads: ['set', ...lossWorkloads] };
  };
}

function hasStorms(search: OpeningSearch): boolean {
  const hasLeaders = search.timing?.failoverMs !== undefined || search.declaresRaft === true;
  return stormFaults(search).length > 0 && (hasLeaders || search.faults.includes(stormFault));
}

function stormsStrikeWith(search: OpeningSearch, faults: readonly string[]): boolean {
  return hasStorms(search) && stormFaults(search).some((fault) => faults.includes(fault));
}

function stormsWith(search: OpeningSearch, needed: string, kind: StormKind): Script {
  const isPossible = hasStorms(search) && stormFaults(search).includes(needed);
  return { steps: [], ...(isPossible && { storms: kind }), workloads: ['register', 'kv'] };
}

const isUsual = (fault: string): boolean => !(fault in occasionalFaults);

/** Small thresholds make for many snapshots. */
export function storms(search: OpeningSearch): Script {
  return { ...stormsWith(search, stormFault, { isUsed: isUsual, share: 1 }), hasSmallThresholds: true };
}

/** They show whether a leader's lease outlasts a skew, or a restart of its followers. */
export function skewedStorms(search: OpeningSearch): Script {
  const faults = [stormFault, 'partition', 'clock', 'kill'];
  return stormsWith(search, 'clock', { isUsed: (fault) => faults.includes(fault), share: 0 });
}

/** With the default thresholds, a change stays in the logs until a round asks for a snapshot. */
export function memberStorms(search: OpeningSearch): Script {
  return stormsWith(search, 'membership', {
    isUsed: (fault) => isUsual(fault) || fault === 'membership',
    share: 2 / 3,
  });
}

/** Resets come first. They leave no call undecided, which could explain a duplicate. */
export function failingDependencies(search: OpeningSearch): Script {
  const { backends = [] } = search;
  const onEach = (faults: readonly string[], round: (aim: Aim, index: number) => readonly Step[]) => {
    const aims = backends.flatMap((role) => firstAim(search, faults, atRole(role)) ?? []);
    return aims.length === 0 ? [] : repeated(search, (i) => aims.flatMap((aim) => round(aim, i)));
  };
  const reset = (aim: Aim): readonly Step[] => [...strike(aim, 20), 100];
  return {
    steps: [
      ...onEach(['reset'], (aim) => [...reset(aim), ...reset(aim), ...reset(aim)]),
      ...onEach(crashes, (aim, i) => [...strike(aim, downtimesMs[i] ?? briefMs), loadMs]),
    ],
    opTimeoutMs: settings.opTimeoutMs.default,
  };
}

/**
 * Whether a service gets stuck depends on what it was doing, and its other replicas hide that until they are stuck too. A crash waits
 * for a busy moment, so the shutdowns are more likely to meet a service that is idle.
 */
function backendOutages(search: OpeningSearch, outageMs: number): readonly Step[] {
  const shutdown = firstAim(search, ['terminate', ...crashes], atAll);
  const short = strike(shutdown, Math.min(outageMs, outagesMs.min));
  const long = strike(firstAim(search, crashes, atAll), outageMs);
  return long.length === 0 ? [] : [short, short, long].flatMap((outage) => [settlingMs, ...outage]);
}

export function longOutage(search: OpeningSearch): Script {
  const { backends = [], maxOutageMs = Infinity } = search;
  const affordable = Math.min(outagesMs.max, Math.max(outagesMs.min, 2 * affordableMs(search)));
  const outageMs = Math.round(Math.min(maxOutageMs, affordable));
  const outages = backends.length > 0 ? backendOutages(search, outageMs) : [];
  const steps = outages.length > 0 && canHaveTheme(search, 'outages') ? [...outages, loadMs] : [];
  // Each call that timed out would make the history more ambiguous, and its check slower.
  return { steps, outageMs, opTimeoutMs: outageMs / 3 };
}

/**
 * Each setting has the value at this place among those under which no other part cuts the power, if it has that many. A small threshold
 * may also be a lax one, such as how often the store syncs.
 */
export function otherSettings(place: number): (search: OpeningSearch) => Script {
  return (search) => {
    const chosen = Object.entries(search.settings ?? {}).flatMap(([name, values]) => {
      const inStorms = stormsStrikeWith(search, losses) ? smallestOf(values) : undefined;
      const value = values.slice(1).filter((each) => each !== inStorms)[place];
      return value === undefined ? [] : [[name, value] as const];
    });
    const steps = chosen.length === 0 ? [] : blackout(search);
    return { steps, settings: Object.fromEntries(chosen), workloads: lossWorkloads };
  };
}
