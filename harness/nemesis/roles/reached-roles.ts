// Tracks which roles the workload reaches, because a fault on an idle service, such as a dashboard, tests nothing.

import { partitionedNodes } from '../../../checkers/faults/connectivity.ts';
import { affectedTargets } from '../../../checkers/faults/fault-spans.ts';
import type { Link } from '../../api/network.ts';
import type { NodeName } from '../../core/environment.ts';
import type { Role } from '../../core/roles.ts';
import type { FaultContext, RunView } from '../fault-context.ts';
import type { Fault, FaultOutcome } from '../nemesis.ts';
import { distinctRoles } from './role-context.ts';

/** `from`, and every role that exchanges traffic with one of these, directly or through others. */
function connectedRoles(
  from: readonly Role[],
  roles: readonly Role[],
  links: readonly Link[],
): readonly Role[] {
  const reached = new Set(from);
  for (const { nodes } of reached) {
    const partners = links.flatMap((link) =>
      nodes.includes(link.from) || nodes.includes(link.to) ? [link.from, link.to] : [],
    );
    for (const role of roles) if (role.nodes.some((node) => partners.includes(node))) reached.add(role);
  }
  return [...reached];
}

/** All count as reached if there is only one role, or the environment cannot see traffic. A role stays reached while a fault silences it. */
export function trackReachedNodes(
  context: Pick<FaultContext, 'system' | 'environment'>,
): RunView['reachedNodes'] {
  const { net } = context.environment;
  const roles = distinctRoles(context);
  if (roles.length === 0 || net.linksInUse === undefined) return () => undefined;
  let reached: readonly Role[] = roles.filter(({ clientNodes }) => clientNodes.length > 0);
  return () => {
    if (reached.length < roles.length) reached = connectedRoles(reached, roles, net.linksInUse?.() ?? []);
    return reached.flatMap(({ nodes }) => nodes);
  };
}

/** Marks the injections that chose only nodes which the workload does not reach. A call that lists its nodes chose nothing. */
export function markingUnreached(fault: Fault, { run }: FaultContext): Fault {
  const invoke: Fault['nemesis']['invoke'] = (call, signal) => {
    const isChoosing = fault.band.from.includes(call.f) && !Array.isArray(call.value);
    const reached = isChoosing ? run.reachedNodes() : undefined;
    const invoked = fault.nemesis.invoke(call, signal);
    return reached === undefined ? invoked : invoked.then((outcome) => markIfUnreached(outcome, reached));
  };
  return { ...fault, nemesis: { ...fault.nemesis, invoke } };
}

function markIfUnreached(outcome: FaultOutcome, reached: readonly NodeName[]): FaultOutcome {
  const hit = nodesHit(outcome);
  const isUnreached =
    outcome.status === 'applied' && hit.length > 0 && !hit.some((node) => reached.includes(node));
  return isUnreached ? { ...outcome, evidence: { ...outcome.evidence, unreached: true } } : outcome;
}

function nodesHit(outcome: FaultOutcome): readonly NodeName[] {
  return outcome.evidence.grudge ? partitionedNodes(outcome.evidence) : (affectedTargets(outcome) ?? []);
}
