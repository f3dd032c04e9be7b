// Waits after the last heal until every node is back, and records those that are not.

import type { Node, NodeName } from '../../core/environment.ts';
import { type HealthObserver, pollHealth } from '../../core/node-health.ts';
import { rolesOf } from '../../core/system-roles.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import type { ExitCondition, NodeReturn } from '../../facts/recorded-facts.ts';
import type { ExitWatch } from './exit-watch.ts';
import { stableMs } from './restart-count.ts';

export interface HealedCluster extends HealthObserver {
  readonly nodes: readonly Node[];
  /** On the timer's clock. */
  readonly healedAt: number;
  readonly timeoutMs: number;
  readonly exits: Pick<ExitWatch, 'hasCrashed' | 'lostNodes' | 'recentExits'>;
  readonly conditionsOf: (node: NodeName) => readonly ExitCondition[];
  /** Whether waiting for the node is pointless, because it has crashed or need not come back. */
  readonly isGone: (node: NodeName) => boolean;
}

export function awaitReturns(cluster: HealedCluster, signal: AbortSignal): Promise<NodeReturn[]> {
  return Promise.all(cluster.nodes.map((node) => awaitReturn(node, cluster, signal)));
}

async function awaitReturn(node: Node, cluster: HealedCluster, signal: AbortSignal): Promise<NodeReturn> {
  const { system, timer, healedAt, timeoutMs, exits, isGone } = cluster;
  const { name } = node;
  // A node in a crash loop can look healthy between two exits. A crash that is no excused exit is reported by itself.
  const isUnsteady = () =>
    !system.hasCompleted(name) && !exits.hasCrashed(name) && exits.recentExits(name, stableMs) > 0;
  const { isHealthy, detail } = await pollHealth(node, cluster, signal, (health) => {
    const isOver = elapsedMs(timer, healedAt) >= timeoutMs + (isUnsteady() ? stableMs : 0);
    return isOver || isGone(name) || (health.isHealthy && !isUnsteady());
  });
  const conditions = cluster.conditionsOf(name);
  const seen = {
    node: name,
    role: rolesOf(system, [name])[0]?.name ?? name,
    ...(conditions.length > 0 && { conditions }),
  };
  const keepsExiting = !isGone(name) && isUnsteady() && exits.recentExits(name, 2 * stableMs) > 1;
  if (isHealthy && !keepsExiting) return { ...seen, state: 'back', detail };
  if (exits.lostNodes.has(name)) return { ...seen, state: 'crashed', detail };
  if (isGone(name)) return { ...seen, state: 'down', detail };
  return {
    ...seen,
    state: 'down',
    detail: `${timeoutMs / 1000} s after the last heal, ${keepsExiting ? 'it keeps exiting' : detail}`,
  };
}
