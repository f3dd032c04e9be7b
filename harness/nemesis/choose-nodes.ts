// Finds the nodes that a target such as `leader` or `minority` means at this moment.

import type { Node, NodeName } from '../core/environment.ts';
import type { Random } from '../core/random.ts';
import { rareCodeTarget } from '../core/rare-code.ts';
import { awaitRareCode } from './await-rare-code.ts';
import { type FaultContext, nodeNames } from './fault-context.ts';
import { findLeaders } from './leaders/find-leaders.ts';
import { withinRole } from './roles/role-context.ts';
import { chooseTargets, type TargetSpec, type Targets, triggerTarget } from './targets.ts';
import { awaitTrigger } from './triggers/await-trigger.ts';

export function runningNodes({ environment, nodeStates }: FaultContext): readonly Node[] {
  return environment.nodes.filter(({ name }) => nodeStates.state(name) === 'running');
}

/** The running nodes that the `membership` fault has not removed. */
export function runningMembers(context: FaultContext): readonly Node[] {
  return runningNodes(context).filter(({ name }) => !context.nodeStates.has(name, 'removed'));
}

/** The nodes that lead, highest term first. Paused nodes are not queried, since they would time out. */
export async function runningLeaders(
  context: FaultContext,
  signal: AbortSignal,
): Promise<readonly NodeName[]> {
  return (await leaderTargets(context, signal)).nodes;
}

/** The same nodes, with the evidence for them unless the system has reported them. */
export async function leaderTargets(context: FaultContext, signal: AbortSignal): Promise<Targets> {
  const { claims, basis = 'none' } = await findLeaders(context, runningNodes(context), signal);
  const isSure = basis === 'claim' || context.environment.nodes.length === 1;
  return { nodes: claims.map(({ node }) => node), ...(!isSure && { leaderBasis: basis }) };
}

/** The node that acknowledged the last write; none before the first one. */
export function lastWriters({ leaderEvidence: { writes } }: FaultContext): readonly NodeName[] {
  return writes?.lastWriter === undefined ? [] : [writes.lastWriter];
}

/** Chooses among the nodes that the fault can affect, by default the running ones. Asks for the leaders only if `spec` needs them. */
export async function chooseNodes(
  context: FaultContext,
  spec: TargetSpec,
  random: Random,
  signal: AbortSignal,
  isEligible: (node: NodeName) => boolean = (node) => context.nodeStates.state(node) === 'running',
): Promise<Targets> {
  if (typeof spec === 'object' && 'role' in spec)
    return chooseNodes(withinRole(context, spec.role), spec.target, random, signal, isEligible);
  const nodes = nodeNames(context.environment);
  // A user who asks for `minority` expects a majority to stay up, whatever else is down.
  if (spec === 'minority' && context.targets !== undefined) return runningMinority(context, random);
  if (spec === 'last-writer') return chooseTargets(spec, nodes, lastWriters(context), random, isEligible);
  if (spec === rareCodeTarget) return awaitRareCode(context, nodes, random, isEligible);
  if (spec === triggerTarget) return awaitTrigger(context, nodes, random, signal, isEligible);
  if (spec !== 'primaries' && spec !== 'follower' && spec !== 'followers')
    return chooseTargets(spec, nodes, [], random, isEligible);
  const leaders = await leaderTargets(context, signal);
  return { ...leaders, ...chooseTargets(spec, nodes, leaders.nodes, random, isEligible) };
}

/** Chooses targets that are still a minority when added to the nodes that other faults have stopped. */
function runningMinority(context: FaultContext, random: Random): Targets {
  const all = nodeNames(context.environment);
  const running = runningNodes(context).map(({ name }) => name);
  const max = Math.max(1, Math.ceil(all.length / 2) - 1) - (all.length - running.length);
  if (max <= 0) return { nodes: [], note: 'a minority is already down' };
  const chosen = random.shuffle(running).slice(0, max);
  return { nodes: running.filter((name) => chosen.includes(name)) };
}
