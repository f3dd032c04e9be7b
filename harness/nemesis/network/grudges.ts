// Partition shapes as grudges, which map each node to the nodes whose messages it drops. Pure.

import type { Grudge, NodeName } from '../../core/environment.ts';

type Nodes = readonly NodeName[];

/** Cuts all links between different groups. Nodes in no group are unaffected. */
export function components(groups: readonly Nodes[]): Grudge {
  return grudgeOf(groups.flat(), (receiver, sender) => {
    return !groups.some((group) => group.includes(receiver) && group.includes(sender));
  });
}

/** The first half is the smaller one. */
export function halves(nodes: Nodes): Grudge {
  const middle = Math.floor(nodes.length / 2);
  return components([nodes.slice(0, middle), nodes.slice(middle)]);
}

/** One node is cut off from the others, which stay connected. */
export function isolateOne(nodes: Nodes, isolated: NodeName): Grudge {
  return components([[isolated], nodes.filter((node) => node !== isolated)]);
}

/** Two halves that are connected only through the middle node. */
export function bridge(nodes: Nodes): Grudge {
  const middle = Math.floor(nodes.length / 2);
  return components([nodes.slice(0, middle), nodes.slice(middle + 1)]);
}

/**
 * Each node hears a majority, including itself, and no two nodes hear the same majority. The nodes form a ring in the given
 * order, and each hears only its nearest neighbors, plus the opposite node if it needs one more. Links are symmetric. With
 * 4k + 3 nodes an exact majority is impossible, so every node hears one extra. With three nodes or fewer, all are neighbors
 * and the grudge is empty.
 */
export function majoritiesRing(nodes: Nodes): Grudge {
  const n = nodes.length;
  const others = Math.floor(n / 2);
  const opposite = others % 2 === 1 && n % 2 === 0;
  const reach = opposite ? (others - 1) / 2 : Math.ceil(others / 2);
  return grudgeOf(nodes, (receiver, sender) => {
    const offset = Math.abs(nodes.indexOf(receiver) - nodes.indexOf(sender));
    const distance = Math.min(offset, n - offset);
    return distance > reach && !(opposite && distance === n / 2);
  });
}

/** `deaf`: the nodes of `set` do not hear the others. `mute`: the others do not hear them. The other direction is not cut. */
export function oneWay(nodes: Nodes, set: Nodes, direction: 'deaf' | 'mute'): Grudge {
  return grudgeOf(nodes, (receiver, sender) => {
    const [inside, outside] = direction === 'deaf' ? [receiver, sender] : [sender, receiver];
    return set.includes(inside) && !set.includes(outside);
  });
}

export function mergeGrudges(one: Grudge, other: Grudge): Grudge {
  const receivers = new Set([...one.keys(), ...other.keys()]);
  return new Map(
    [...receivers].map((node) => [node, new Set([...(one.get(node) ?? []), ...(other.get(node) ?? [])])]),
  );
}

export function refuses(grudge: Grudge, receiver: NodeName, sender: NodeName): boolean {
  return grudge.get(receiver)?.has(sender) ?? false;
}

/** The nodes that hear less than a majority of `nodes`, themselves included. */
export function withoutMajority(grudge: Grudge, nodes: Nodes): readonly NodeName[] {
  const majority = Math.floor(nodes.length / 2) + 1;
  return nodes.filter(
    (receiver) => nodes.filter((sender) => !refuses(grudge, receiver, sender)).length < majority,
  );
}

/** The grudge as JSON for the history, with sorted names. */
export function grudgeJson(grudge: Grudge): { readonly [receiver: NodeName]: readonly NodeName[] } {
  const sorted = [...grudge].sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(sorted.map(([receiver, refused]) => [receiver, [...refused].sort()]));
}

/** Omits nodes that drop nothing, so that an empty grudge is an empty map. */
function grudgeOf(nodes: Nodes, refused: (receiver: NodeName, sender: NodeName) => boolean): Grudge {
  const grudge = new Map<NodeName, ReadonlySet<NodeName>>();
  for (const receiver of nodes) {
    const silent = nodes.filter((sender) => sender !== receiver && refused(receiver, sender));
    if (silent.length > 0) grudge.set(receiver, new Set(silent));
  }
  return grudge;
}

/**
 * Describes a grudge as `n1 is cut off from n2, n3`, or per direction as `n1 receives nothing from
 * n2, n3`.
 */
export function describeGrudge(grudge: Grudge): string {
  const receiversOf = new Map<string, NodeName[]>();
  for (const [receiver, silent] of grudge) {
    const senders = [...silent].sort().join(', ');
    receiversOf.set(senders, [...(receiversOf.get(senders) ?? []), receiver].sort());
  }
  const sides = [...receiversOf]
    .map(([senders, receivers]) => ({ senders, names: receivers.join(', '), count: receivers.length }))
    .sort((a, b) => a.count - b.count);
  const [one, other] = sides;
  if (sides.length === 2 && one?.senders === other?.names && other?.senders === one?.names)
    return `${one?.names} ${one?.count === 1 ? 'is' : 'are'} cut off from ${other?.names}`;
  return sides
    .map(
      ({ senders, names, count }) =>
        `${names} ${count === 1 ? 'receives' : 'receive'} nothing from ${senders}`,
    )
    .join('; ');
}
