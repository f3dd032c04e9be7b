// Chooses the target of each fault in a trial. Pure.

import type { Stream } from '../../../core/random.ts';
import type { Combination } from './draw-combination.ts';
import { faultOf, nodeCount, type StoreSearch } from './search-space.ts';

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
  { faults, nodes, isLong }: Combination,
  stream: Stream,
): readonly string[] {
  return faults.map((fault) => {
    const isUntargeted =
      nodeCount(nodes) === 1 || isLong || (fault === 'power' && search.syncsLater === true);
    const targets = isUntargeted ? [] : (bestTargets[fault] ?? []);
    const entries = search.targeted?.[fault] ?? [...targets.map((target) => `${fault}:${target}`), fault];
    return stream.fork(`aim ${fault}`).source().pick(entries);
  });
}

/** Whether the campaign allows this entry of `--nemesis`. */
export function allowsTarget({ faults, targeted, syncsLater }: StoreSearch, entry: string): boolean {
  const fault = faultOf(entry);
  if (!faults.includes(fault)) return false;
  return targeted?.[fault]?.includes(entry) ?? !(syncsLater === true && entry === 'power:all');
}
