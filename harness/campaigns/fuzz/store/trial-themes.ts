// The trials that aim at a class of bugs which short trials with mixed faults miss. Pure.

import { traitsOf } from '../../../core/environment-traits.ts';
import type { Random } from '../../../core/random.ts';
import type { StoreSearch } from './search-space.ts';

/**
 * - `outages`: one fault at a time, which may outlast the store's timers.
 * - `churn`: one leader change after another.
 * - `membership`: nodes leave and rejoin, while others crash and are cut off.
 * - `retries`: connections between services break, and no other fault leaves calls undecided that could explain a duplicate.
 */
export type Theme = 'outages' | 'churn' | 'membership' | 'retries';

const crashes = ['kill', 'kill', 'power', 'terminate'];

/** A trial has one fault of each group. Peers see an outage as a refusal, a silent process, a silent network or a broken connection. */
const faultGroups: Readonly<Record<Theme, readonly (readonly string[])[]>> = {
  outages: [crashes, ['pause', 'freeze'], ['partition'], ['reset']],
  churn: [crashes, ['partition']],
  membership: [['membership'], crashes, ['partition', 'partition', 'snapshot', 'transfer']],
  retries: [['reset']],
};

export function faultsOfTheme(theme: Theme, search: StoreSearch, random: Random): readonly string[] {
  return faultGroups[theme]
    .map((group) => group.filter((fault) => search.faults.includes(fault)))
    .filter((group) => group.length > 0)
    .map((group) => random.pick(group));
}

export function canHaveTheme(
  { faults, fixed, timing, maxOutageMs, backends = [] }: StoreSearch,
  theme: Theme,
): boolean {
  if (!faultGroups[theme].flat().some((fault) => faults.includes(fault))) return false;
  if (theme === 'membership') return faults.includes('membership');
  if (theme === 'retries') return backends.length > 0;
  const isWaitingCheap = traitsOf(fixed.environment ?? 'sim').hasVirtualTime;
  if (theme === 'churn') return isWaitingCheap && timing?.failoverMs !== undefined;
  if (maxOutageMs !== undefined) return maxOutageMs > 0;
  return isWaitingCheap && fixed.nemesisIntervalMs === undefined;
}
