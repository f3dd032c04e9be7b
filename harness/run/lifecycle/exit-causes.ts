// Finds the faults that can explain why a node gave up and exited. Pure.

import { type FaultBandLike, type FaultCall, faultCalls } from '../../../checkers/faults/fault-spans.ts';
import { type FaultOfNode, nodeFaults } from '../../../checkers/faults/node-faults.ts';
import type { History } from '../../../checkers/history/history.ts';
import { isJsonObject, type Json } from '../../../checkers/json.ts';
import type { Link, NodeName } from '../../core/environment.ts';
import type { System } from '../../core/system.ts';

export type Disruption = Pick<FaultOfNode, 'fault' | 'node' | 'from' | 'to'>;

/** Its direct and indirect dependencies, and the nodes that it talks to. Traffic has no direction, so a node's users are left out. */
export function usedNodes(
  system: Pick<System, 'dependenciesOf'>,
  user: NodeName,
  traffic: readonly Link[],
): readonly NodeName[] {
  const withDependencies = (nodes: readonly NodeName[]): ReadonlySet<NodeName> => {
    const reached = new Set(nodes);
    for (const each of reached) for (const { node } of system.dependenciesOf?.(each) ?? []) reached.add(node);
    return reached;
  };
  const peers = traffic
    .filter(({ from, to }) => from === user && !withDependencies([to]).has(user))
    .map(({ to }) => to);
  return [...withDependencies([user, ...peers])].filter((node) => node !== user);
}

/** The faults on the used nodes, and on the links among them and their user. A fault that is still active never ends. */
export function disruptions(
  history: History,
  bands: readonly FaultBandLike[],
  user: NodeName,
  used: readonly NodeName[],
): readonly Disruption[] {
  if (used.length === 0) return [];
  const calls = new Map(faultCalls(history).map((call) => [call.index, call]));
  const group = [...used, user];
  const lasting = nodeFaults(history, bands, group, Infinity).filter(({ node, kind, startIndex }) => {
    const { grudge, between } = calls.get(startIndex)?.outcome.evidence ?? {};
    const hasMember = (side: Json | undefined) =>
      Array.isArray(side) && group.some((each) => side.includes(each));
    if (isJsonObject(grudge)) return hasMember(grudge[node]);
    if (Array.isArray(between)) return between.filter(hasMember).length > 1;
    return node !== user || kind === 'links';
  });
  const upgrades = [...calls.values()].flatMap((call) =>
    used
      .filter((node) => changesVersion(call, node))
      .map((node) => ({
        fault: 'upgrade',
        node,
        from: history.time(call.index),
        to: history.time(call.completion),
      })),
  );
  return [...lasting, ...upgrades];
}

function changesVersion({ outcome: { evidence } }: FaultCall, node: NodeName): boolean {
  const { version, targets } = evidence;
  return version !== undefined && Array.isArray(targets) && targets.includes(node);
}
