// Waits after the last heal until every node is back, and records those that are not.

import type { Node, NodeName } from '../../core/environment.ts';
import { rolesOf } from '../../core/system-roles.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import type { FaultContext } from '../nemesis/fault-context.ts';
import type { ReturnPlan } from '../test-plan.ts';
import type { NodeReturn } from '../verdict/node-returns.ts';
import { usedNodes } from './exit-causes.ts';
import { type HealthObserver, pollHealth } from './node-health.ts';

export interface HealedCluster extends HealthObserver, Pick<FaultContext, 'nodeStates'> {
  readonly nodes: readonly Node[];
  /** On the timer's clock. */
  readonly healedAt: number;
  /** Whether a crash has left the node down, or has already failed the run. */
  readonly isLost: (node: NodeName) => boolean;
  /** For a node that was taken for a job: a fault on a service that it uses, if one was active when it exited. */
  readonly faultAtCompletion: (node: NodeName) => string | undefined;
  readonly hasExitedRecently: (node: NodeName) => boolean;
}

export function awaitReturns(
  plan: ReturnPlan,
  cluster: HealedCluster,
  signal: AbortSignal,
): Promise<NodeReturn[]> {
  return Promise.all(cluster.nodes.map((node) => awaitReturn(node, plan, cluster, signal)));
}

async function awaitReturn(
  node: Node,
  { timeoutMs, ...excuse }: ReturnPlan,
  cluster: HealedCluster,
  signal: AbortSignal,
): Promise<NodeReturn> {
  const { system, timer, healedAt, isLost, hasExitedRecently } = cluster;
  const { name } = node;
  const exemption = exemptionOf(name, cluster);
  const isOver = () => exemption !== undefined || isLost(name) || elapsedMs(timer, healedAt) >= timeoutMs;
  const { isHealthy, detail } = await pollHealth(
    node,
    cluster,
    signal,
    (health) => isOver() || (health.isHealthy && !hasExitedRecently(name)),
  );
  const seen = { node: name, role: rolesOf(system, [name])[0]?.name ?? name };
  const fault = cluster.faultAtCompletion(name);
  if (fault !== undefined)
    return {
      ...seen,
      state: 'down',
      detail: `it exited with code 0 during ${fault}`,
      excuse: 'it may be a job; set oneShot on its role to true or false',
    };
  if (isHealthy) return { ...seen, state: 'back', detail };
  if (exemption !== undefined) return { ...seen, state: 'exempt', detail: exemption };
  if (isLost(name)) return { ...seen, state: 'crashed', detail };
  const lost = usedNodes(system, name, []).find(
    (other) => isLost(other) || exemptionOf(other, cluster) !== undefined,
  );
  return {
    ...seen,
    state: 'down',
    detail: `${timeoutMs / 1000} s after the last heal, ${detail}`,
    ...(lost === undefined ? excuse : { excuse: `it uses ${lost}, which has failed`, mayStayDown: true }),
  };
}

/** A correct store may refuse to start on damaged data. */
function exemptionOf(node: NodeName, { nodeStates }: HealedCluster): string | undefined {
  if (nodeStates.has(node, 'damaged')) return 'a fault damaged its data';
  return nodeStates.has(node, 'removed') ? 'it was removed from the cluster' : undefined;
}
