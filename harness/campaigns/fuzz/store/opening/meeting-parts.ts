// The parts of the opening in which a second event strikes inside a fault, or right after it.

import type { NodeName } from '../../../../core/environment.ts';
import { awaitWriteCall } from '../../../../nemesis/await-write.ts';
import { failoverMsOf } from '../draw-load.ts';
import { type Aim, aimAt, atAnyNode, atLeader, firstAim, type OpeningSearch } from './aims.ts';
import {
  awaitMajority,
  briefMs,
  hasSmallerValues,
  repeated,
  type Script,
  type Step,
  stormsStrikeWith,
  strike,
} from './parts.ts';

/** Long enough for a node to install a snapshot. */
const installMs = 1_500;
const maxCandidacies = 4;

export function cutOff(search: OpeningSearch, ...nodes: NodeName[]): Aim | undefined {
  return aimAt(search, 'partition', [nodes, search.nodeNames.filter((name) => !nodes.includes(name))]);
}

/** Empty if the store cannot transfer its leadership. */
function transferTo(search: OpeningSearch, nodes: readonly NodeName[]): readonly Step[] {
  const aim = aimAt(search, 'transfer', [...nodes]);
  return aim === undefined ? [] : [{ inject: aim }, { heal: aim }];
}

/** The leader has entries that nobody else got, and the others no longer have the entries that would replace them. */
export function snapshotForDeposedLeader(search: OpeningSearch): Script {
  // Storms reach this too, unless the store must be asked for its snapshots.
  if (stormsStrikeWith(search, ['partition']) && !search.faults.includes('snapshot')) return { steps: [] };
  const aim = firstAim(search, ['catch-up'], atLeader);
  const round = (pauseMs: number): readonly Step[] =>
    aim === undefined ? [] : [...strike(aim, awaitWriteCall, pauseMs), installMs];
  // The successor must write more entries than it keeps behind a snapshot, and fewer than the old leader has.
  const steps = [100, 200, 300].flatMap(round);
  // Each of the old leader's clients leaves an entry there.
  return { steps, hasSmallThresholds: hasSmallerValues(search), concurrency: 30, minRate: 40 };
}

/** The leader must give up on one call, and is deposed right after another. What that leaves behind shows only when that node leads again. */
function unfinishedTransfersTo(search: OpeningSearch, absent: NodeName): readonly Step[] {
  const others = search.nodeNames.filter((node) => node !== absent);
  const [cut, toAbsent] = [cutOff(search, absent), transferTo(search, [absent])];
  if (cut === undefined || toAbsent.length === 0) return [];
  const pause = aimAt(search, 'pause', 'primaries');
  const deposal = pause === undefined ? [] : [{ inject: pause }, failoverMsOf(search), { heal: pause }];
  const turns = [...others, absent, ...others].flatMap((node): readonly Step[] => [
    ...transferTo(search, [node]),
    awaitWriteCall,
    briefMs,
  ]);
  const calls = [...toAbsent, awaitMajority, ...toAbsent, 100] as const;
  return [...toAbsent, ...strike(cut, awaitWriteCall, briefMs, ...calls, ...deposal, briefMs), ...turns];
}

/** Two rounds, since the outcome depends on what the leader was sending to the node when it was cut off. */
export function unfinishedTransfers(search: OpeningSearch): Script {
  return { steps: search.nodeNames.slice(0, 2).flatMap((node) => unfinishedTransfersTo(search, node)) };
}

/** The leader is lost as soon as a node has left, and again as soon as that node is back. */
export function membershipChange(search: OpeningSearch): Script {
  const change = aimAt(search, 'membership', 'one');
  if (change === undefined) return { steps: [] };
  const loss = aimAt(search, 'partition', 'leader') ?? aimAt(search, 'kill', 'primaries');
  const steps = [...strike(change, ...strike(loss, failoverMsOf(search))), ...strike(loss, awaitWriteCall)];
  return { steps, workloads: ['register'], hasSmallThresholds: hasSmallerValues(search) };
}

/**
 * The leader's clients fill its log while it is cut off. Its successor is cut off right after its first write, so the third node gets a
 * request from a candidate whose log is longer, but older. It has several rounds, since that node may campaign first.
 */
export function staleCandidate(search: OpeningSearch): Script {
  const aim = aimAt(search, 'partition', 'each-leader');
  if (aim === undefined) return { steps: [] };
  const round = (): readonly Step[] => [
    { inject: aim },
    awaitWriteCall,
    ...strike(aim, awaitWriteCall),
    briefMs,
  ];
  const steps = repeated(search, round, maxCandidacies);
  return { steps, workloads: ['register', 'kv'], minRate: 40 };
}

export function crashedVoter(search: OpeningSearch): Script {
  const aim = firstAim(search, ['crash-voter'], atAnyNode);
  return { steps: [...strike(aim), ...strike(aim), ...strike(aim)], workloads: ['register', 'kv'] };
}
