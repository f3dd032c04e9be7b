// Does what an operator would do for a store that stays read-only after a full disk: restarts the nodes, once.

import type { NodeName } from '../../core/environment.ts';
import { type Clock, nanosPerMs } from '../../core/time/clock.ts';
import type { FaultOutcome } from '../../nemesis/nemesis.ts';
import type { JudgedRun } from '../../verdict/check-run.ts';
import { readOnlyNodes } from '../../verdict/live.ts';

/** The share of the recovery timeout in which the store may become writable by itself. It must recover in the rest. */
const waitedShare = 0.25;

export interface RestartableCluster {
  /** The clock of the history. */
  readonly clock: Clock;
  /** The recovery timeout. */
  readonly timeoutMs: () => number;
  readonly judgedSoFar: () => JudgedRun;
  /** The nodes that have crashed, or need not come back. */
  readonly gone: () => readonly NodeName[];
  readonly restart: (node: NodeName) => Promise<void>;
}

/** Call the result after a lap that did not pass, with the index at which that lap began. It resolves to evidence for the lap's outcome. */
export function readOnlyRestarter(
  cluster: RestartableCluster,
): (from: number) => Promise<FaultOutcome['evidence']> {
  let hasRestarted = false;
  return async (from) => {
    const { plan, timeline } = cluster.judgedSoFar();
    const lap = timeline.lapAt(from, { gone: cluster.gone(), to: timeline.history.length });
    const waitedMs = (cluster.clock.now() - timeline.recoveringSince(lap, false)) / nanosPerMs;
    if (hasRestarted || lap.isLate || waitedMs < waitedShare * cluster.timeoutMs()) return {};
    const nodes = readOnlyNodes(lap, plan, timeline);
    if (nodes.length === 0) return {};
    hasRestarted = true;
    await Promise.all(nodes.map(cluster.restart));
    const started = { status: 'applied', was: 'dead', now: 'running' } as const;
    return { started: Object.fromEntries(nodes.map((node) => [node, started])) };
  };
}
