// Chooses the target of each fault in a trial.

import { traitsOf } from '../../../core/environment-traits.ts';
import type { Stream } from '../../../core/random.ts';
import { rareCodeTarget } from '../../../core/rare-code.ts';
import { stormFault } from '../../../facts/storm-conditions.ts';
import { killsProcess } from '../../../nemesis/registry.ts';
import type { Combination } from './draw-combination.ts';
import { faultOf, nodeCount, type StoreSearch } from './search-space.ts';
import { failoverFaults } from './trial-themes.ts';

/** The targets that these faults use in most tests, because they find the most bugs. */
const bestTargets: Readonly<Record<string, readonly string[]>> = {
  partition: ['leader', 'each-leader'],
  power: ['all'],
  pause: ['leader', 'leader', 'leader'],
  kill: ['leader', 'all'],
};

/** The entries of `--nemesis`, such as `kill:leader`. */
export function drawTargets(
  search: StoreSearch,
  { faults, nodes, isLong, theme, turns = [] }: Combination,
  stream: Stream,
): readonly string[] {
  return faults.map((fault, i) => {
    // A campaign must hit each target that the user named, so these take turns.
    const named = search.targeted?.[fault] ?? [fault];
    if (!named.includes(fault)) return named[(turns[i] ?? 0) % named.length] as string;
    if (theme !== undefined)
      return stream
        .fork(`aim ${fault}`)
        .source()
        .pick(entriesInTheme(search, fault, theme));
    const isUntargeted =
      nodeCount(nodes) === 1 || isLong || (fault === 'power' && search.syncsLater === true);
    const targets = isUntargeted ? [] : (bestTargets[fault] ?? []);
    const entries = search.targeted?.[fault] ?? [...targets.map((target) => `${fault}:${target}`), fault];
    return stream.fork(`aim ${fault}`).source().pick(entries);
  });
}

/**
 * Without a target, a fault moves between all roles and prefers leaders. But a restart would cure a service that an earlier outage
 * has left stuck, so every other trial with outages crashes only one backend.
 */
function entriesInTheme(
  search: StoreSearch,
  fault: string,
  { name, turn }: NonNullable<Combination['theme']>,
): readonly string[] {
  const { backends = [], targeted } = search;
  // Of three nodes, either the damaged one has led, or the next leader needs its vote.
  if (name === 'damage' && failoverFaults(search).includes(fault) && targeted?.[fault] === undefined)
    return [`${fault}:leader`];
  const sparesServices = name === 'outages' && turn % 2 === 0 && killsProcess(fault);
  const aimed = backends
    .map((role) => `${fault}:${role}`)
    .filter((entry) => targeted?.[fault]?.includes(entry));
  return sparesServices && aimed.length > 0 ? aimed : [fault];
}

/** Whether the campaign allows this entry of `--nemesis`. */
export function allowsTarget(search: StoreSearch, entry: string): boolean {
  const { faults, fixed, targeted, syncsLater } = search;
  const fault = faultOf(entry);
  if (fault === stormFault && search.storm !== undefined) return true;
  if (!faults.includes(fault)) return false;
  if (entry === `${fault}:${rareCodeTarget}` && !traitsOf(fixed.environment ?? 'sim').hasVirtualTime)
    return false;
  return targeted?.[fault]?.includes(entry) ?? !(syncsLater === true && entry === 'power:all');
}
