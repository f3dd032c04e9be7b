// Works out which damaged nodes the rest of a system has to do without. Pure.

import type { NodeName } from '../../core/environment.ts';
import type { NodeReturn } from '../../facts/recorded-facts.ts';
import type { JudgedRun } from '../record/judged-run.ts';

/**
 * The nodes whose damage is no excuse for an outage of `others`. They are a minority of their role, and the system cannot be waiting
 * for them: `others` have accepted a write while it was down, or it is healthy again and another node of its role leads. Without that
 * evidence, the node may be a fixed primary, which can come back read-only.
 */
export function dispensableNodes(others: readonly NodeName[], run: JudgedRun): readonly NodeName[] {
  const { plan, timeline, nodeReturns = [] } = run;
  const damaged = [
    ...timeline.nodesHitBy('corrupt'),
    ...timeline.nodesHitBy('power').filter((node) => plan.unsyncedNodes?.includes(node)),
  ];
  if (others.every((node) => damaged.includes(node))) return [];
  // A removed node does not count toward a quorum either.
  const missing = [...damaged, ...nodeReturns.flatMap((seen) => (isRemoved(seen) ? seen.node : []))];
  const peersOf = (node: NodeName): readonly NodeName[] =>
    plan.roles?.find(({ nodes }) => nodes.includes(node))?.nodes ?? plan.nodes;
  const isInMinority = (node: NodeName): boolean =>
    2 * peersOf(node).filter((peer) => missing.includes(peer)).length < peersOf(node).length;
  const isFollower = (node: NodeName): boolean =>
    peersOf(node).some((peer) => peer !== node && peer === timeline.finalLeader) &&
    nodeReturns.some((seen) => seen.node === node && seen.state === 'back');
  const wasSpared = (node: NodeName): boolean => timeline.hasServedWithout(node, others);
  return damaged.filter((node) => isInMinority(node) && (isFollower(node) || wasSpared(node)));
}

function isRemoved({ conditions = [] }: NodeReturn): boolean {
  return conditions.includes('removed');
}
