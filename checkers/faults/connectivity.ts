// Which nodes a partition separates. This is the one rule for "cut off". Pure.

import type { Evidence } from './fault-record.ts';

type Partition = Pick<Evidence, 'grudge' | 'minority'>;

/** Whether messages from `sender` reach `receiver`. */
export function hears({ grudge = {} }: Partition, receiver: string, sender: string): boolean {
  return !(Object.hasOwn(grudge, receiver) && grudge[receiver]?.includes(sender));
}

/** The nodes with which this one cannot exchange messages in both directions. */
export function lostPeers(partition: Partition, node: string, nodes: readonly string[]): readonly string[] {
  return nodes.filter((peer) => !hears(partition, node, peer) || !hears(partition, peer, node));
}

/**
 * A node is cut off if the nodes that it reaches in both directions, including itself, are not a majority. In a system with
 * roles, that is a majority of its role, and the partition lists such nodes itself.
 */
export function cutOffNodes(partition: Partition, nodes: readonly string[]): readonly string[] {
  const isCutOff = (node: string): boolean => 2 * lostPeers(partition, node, nodes).length >= nodes.length;
  return partition.minority ?? nodes.filter(isCutOff);
}

/** The nodes at either end of a blocked link. */
export function partitionedNodes({ grudge = {} }: Partition): readonly string[] {
  return [...new Set(Object.entries(grudge).flat(2))];
}

/** The two sides of a partition that cuts all links between them, the smaller one first; undefined for other shapes. */
export function sidesOf({
  grudge = {},
}: Partition): readonly [readonly string[], readonly string[]] | undefined {
  const senders = new Map(Object.entries(grudge).map(([to, from]) => [to, from.toSorted()]));
  const [first = []] = senders.values();
  const second = senders.get(first[0] ?? '') ?? [];
  const sides = first.length <= second.length ? ([first, second] as const) : ([second, first] as const);
  const isComplete = [...senders].every(([to, from]) =>
    sides.some((side, i) => side.includes(to) && from.join() === sides[1 - i]?.join()),
  );
  return isComplete && senders.size === first.length + second.length ? sides : undefined;
}
