// What a strike leaves in force. Each damage ends the one before it, so a majority can usually go on. Pure.

import type { Call } from '../../../checkers/history/operation.ts';
import type { Grudge, NodeName } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import { components, grudgeJson, withoutMajority } from '../network/grudges.ts';
import { type StormFault, stopFaults, stormCalls } from './storm-faults.ts';

export interface Damage {
  readonly grudge?: Grudge;
  readonly stopped?: { readonly fault: (typeof stopFaults)[number]; readonly node: NodeName };
  readonly isSkewed?: true;
}

/** The new damage comes first, since it must not miss its moment. */
export function callsToReplace(before: Damage, { grudge, stopped }: Damage): readonly Call[] {
  const calls: Call[] = [];
  if (grudge) calls.push({ f: 'start-partition', value: grudgeJson(grudge) });
  if (stopped) calls.push({ f: stormCalls[stopped.fault][0], value: [stopped.node] });
  if (before.grudge && !grudge) calls.push({ f: 'stop-partition' });
  if (before.stopped) calls.push({ f: stormCalls[before.stopped.fault][1], value: [before.stopped.node] });
  if (before.isSkewed) calls.push({ f: 'reset-clock', value: 'all' });
  return calls;
}

export function nodesAway(nodes: readonly NodeName[], { grudge, stopped }: Damage): readonly NodeName[] {
  return nodes.filter((node) => node === stopped?.node || (grudge?.get(node)?.size ?? 0) > nodes.length / 2);
}

/** Whether the damage leaves a majority connected, and any others cut off or stopped. They then owe a write. */
export function leavesMajority(nodes: readonly NodeName[], { grudge }: Damage): boolean {
  return grudge === undefined || grudge.size === nodes.length;
}

/** In a cluster of five or more, other nodes may share its side. */
export function isolate(nodes: readonly NodeName[], node: NodeName, random: Random): Grudge {
  const others = random.shuffle(nodes.filter((other) => other !== node));
  const companions = random.integer(Math.ceil(nodes.length / 2) - 1);
  return components([[node, ...others.slice(0, companions)], others.slice(companions)]);
}

/** Cuts off as many nodes as the cluster can spare, so that a write needs all the others. */
export function isolateMinority(
  nodes: readonly NodeName[],
  needed: readonly NodeName[],
  random: Random,
): Grudge {
  const spare = random.shuffle(nodes.filter((node) => !needed.includes(node)));
  const minority = spare.slice(0, Math.ceil(nodes.length / 2) - 1);
  return components([minority, nodes.filter((node) => !minority.includes(node))]);
}

/** Takes a minority away, and leaves the other nodes healthy and connected. */
export function drawLastDamage(
  nodes: readonly NodeName[],
  faults: readonly StormFault[],
  before: Damage,
  random: Random,
): Damage {
  // The node that was struck last is the most likely to be stuck, so the majority must need it.
  const struck = nodesAway(nodes, before);
  const node = random.pick(nodes.filter((each) => !struck.includes(each)));
  if (faults.includes('partition')) return { grudge: isolate(nodes, node, random) };
  return { stopped: { fault: random.pick(stopFaults.filter((fault) => faults.includes(fault))), node } };
}

/** A majority owes no write while other roles can still send theirs to the minority. */
export function cutFromOtherRoles(
  nodes: readonly NodeName[],
  allNodes: readonly NodeName[],
  { grudge }: Damage,
): readonly Call[] {
  if (grudge === undefined || allNodes.length === nodes.length) return [];
  const minority = withoutMajority(grudge, nodes);
  return callsToReplace(
    {},
    { grudge: components([minority, allNodes.filter((node) => !minority.includes(node))]) },
  );
}
