// The trials that aim at a class of bugs which short trials with mixed faults miss. Pure.

import { traitsOf } from '../../../core/environment-traits.ts';
import type { Random } from '../../../core/random.ts';
import { stormFault } from '../../../facts/storm-conditions.ts';
import { faultsOfStorm } from '../../../nemesis/storm/storm-faults.ts';
import { isPacedByUser, nodeCount, type SearchedWorkload, type StoreSearch } from './search-space.ts';

/**
 * - `outages`: one fault at a time, which may outlast the store's timers.
 * - `storm`: faults strike at rare events, so that one leader change follows another.
 * - `damage`: a minority loses data and leaders fail, so that a damaged node leads or completes a quorum.
 * - `membership`: nodes leave and rejoin, while others crash and are cut off.
 * - `retries`: connections between services break, and no other fault leaves calls undecided that could explain a duplicate.
 */
export type Theme = 'outages' | 'storm' | 'damage' | 'membership' | 'retries';

const crashes = ['kill', 'kill', 'power', 'terminate'];

/** A trial has one fault of each group. Peers see an outage as a refusal, a silent process, a silent network or a broken connection. */
const faultGroups: Readonly<Record<Exclude<Theme, 'damage' | 'storm'>, readonly (readonly string[])[]>> = {
  outages: [crashes, ['pause', 'freeze'], ['partition'], ['reset']],
  membership: [['membership'], crashes, ['partition', 'partition', 'snapshot', 'transfer']],
  retries: [['reset']],
};

export function faultsOfTheme(theme: Theme, search: StoreSearch, random: Random): readonly string[] {
  if (theme === 'storm') return stormFaults(search);
  if (theme === 'damage') return [random.pick(damagingFaults(search)), random.pick(failoverFaults(search))];
  return faultGroups[theme]
    .map((group) => group.filter((fault) => search.faults.includes(fault)))
    .filter((group) => group.length > 0)
    .map((group) => random.pick(group));
}

/** The storm, and the faults that it strikes with. Empty if the campaign cannot have one. */
export function stormFaults({ faults, storm, targeted }: StoreSearch): readonly string[] {
  if (storm === undefined) return [];
  const untargeted = faults.filter((fault) => targeted?.[fault]?.includes(fault) ?? true);
  const used = faultsOfStorm(untargeted, storm.syncsLater);
  return used.length === 0 ? [] : [stormFault, ...used];
}

function damagingFaults({
  faults,
  syncsLater,
}: Pick<StoreSearch, 'faults' | 'syncsLater'>): readonly string[] {
  return faults.filter((fault) => fault === 'corrupt' || (fault === 'power' && syncsLater === true));
}

/** The faults that take a leader away, and leave its data alone. */
export function failoverFaults({
  faults,
  undrawnFaults = [],
}: Pick<StoreSearch, 'faults' | 'undrawnFaults'>): readonly string[] {
  return [...faults, ...undrawnFaults].filter((fault) => ['kill', 'pause', 'partition'].includes(fault));
}

/** Only a split cluster has a workload in which it shows soonest. */
export function workloadOfTheme(
  { workloads }: StoreSearch,
  theme: Theme | undefined,
): SearchedWorkload | undefined {
  return theme === 'membership' ? workloads.find(({ name }) => name === 'register') : undefined;
}

export function canHaveTheme(search: StoreSearch, theme: Theme): boolean {
  const { faults, fixed, timing, maxOutageMs, backends = [], nodes = 3 } = search;
  const isWaitingCheap = traitsOf(fixed.environment ?? 'sim').hasVirtualTime;
  if (theme === 'storm') {
    const isWorthwhile = isWaitingCheap && timing?.failoverMs !== undefined && !isPacedByUser(search);
    return stormFaults(search).length > 0 && (isWorthwhile || faults.includes(stormFault));
  }
  if (theme === 'damage')
    return nodeCount(nodes) >= 3 && damagingFaults(search).length > 0 && failoverFaults(search).length > 0;
  if (!faultGroups[theme].flat().some((fault) => faults.includes(fault))) return false;
  if (theme === 'membership') return faults.includes('membership');
  if (theme === 'retries') return backends.length > 0;
  if (maxOutageMs !== undefined) return maxOutageMs > 0;
  return isWaitingCheap && fixed.nemesisIntervalMs === undefined;
}
