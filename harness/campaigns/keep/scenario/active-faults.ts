// Follows the faults of a run, to tell when a correct store has a leader and acknowledges calls. Pure.

import type { PlanSummary } from '../../../facts/plan-summary.ts';
import type { FaultEvent, Grudge } from './run-events.ts';

export type Cluster = Pick<PlanSummary, 'nodes' | 'nodesAvailableWithMajority'>;

/** A node with one of these faults takes no part in the cluster. */
const stoppingFaults = ['kill', 'power', 'terminate', 'pause', 'freeze'];
/** These faults keep no node from serving. */
const harmlessFaults = ['clock'];

/** The faults that are active after `event`. */
export function afterEvent(active: readonly FaultEvent[], event: FaultEvent): readonly FaultEvent[] {
  if (event.kind === 'fault') return [...active, event];
  return active.flatMap((each) => {
    if (each.fault !== event.fault) return each;
    const nodes = each.nodes.filter((node) => !event.nodes.includes(node));
    // A heal without nodes ends the whole fault.
    return nodes.length === 0 || event.nodes.length === 0 ? [] : { ...each, nodes };
  });
}

/**
 * The majority that a scenario may wait for: its nodes run, hear each other, and have no link to any other running node. Empty if
 * there is none, or if the effect of a fault is not known that well. A store that has not declared that a majority is enough needs
 * all its nodes.
 */
export function servingMajority(cluster: Cluster, active: readonly FaultEvent[]): readonly string[] {
  const { nodes, nodesAvailableWithMajority } = cluster;
  const quorum = nodesAvailableWithMajority?.length ? Math.floor(nodes.length / 2) + 1 : nodes.length;
  const harmful = active.filter(({ fault }) => !harmlessFaults.includes(fault));
  if (!harmful.every((fault) => stopsNodes(fault) || fault.grudge !== undefined)) return [];
  const running = nodes.filter((node) => !harmful.some((fault) => fault.nodes.includes(node)));
  const grudges = harmful.map(({ grudge = {} }) => grudge);
  const hears = (to: string, from: string): boolean => !grudges.some((each) => drops(each, to, from));
  const groups = running.map((node) => running.filter((other) => hears(node, other)));
  const isClosed = (group: readonly string[]): boolean =>
    group.every((member) =>
      running.every((other) => {
        const isInside = group.includes(other);
        return hears(member, other) === isInside && hears(other, member) === isInside;
      }),
    );
  return groups.find((group) => group.length >= quorum && isClosed(group)) ?? [];
}

export function drops(grudge: Grudge, to: string, from: string): boolean {
  return grudge[to]?.includes(from) === true;
}

function stopsNodes({ fault, nodes, options }: FaultEvent): boolean {
  return stoppingFaults.includes(fault) && nodes.length > 0 && options?.['program'] === undefined;
}
