// An administrative call needs a leader, and other faults often leave the cluster without one for a moment.

import type { NodeName } from '../../core/environment.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import { runningLeaders, runningMembers } from '../choose-nodes.ts';
import type { FaultContext } from '../fault-context.ts';

export const maxElectionWaitMs = 10_000;
const pollMs = 200;

/**
 * Resolves to the leaders, or to none if the wait runs out. With `release`, other faults go on meanwhile, and may be healed. Without it
 * they stay in force, so there is no wait unless a majority is running.
 */
export async function awaitElection(
  context: FaultContext,
  signal: AbortSignal,
  release?: () => void,
): Promise<readonly NodeName[]> {
  const { timer, environment, system } = context;
  const mayWait = system.leaders !== undefined && !system.leaderless;
  const startedAt = timer.now();
  for (;;) {
    const leaders = await runningLeaders(context, signal);
    if (leaders.length > 0 || !mayWait || signal.aborted) return leaders;
    const canElect = release !== undefined || 2 * runningMembers(context).length > environment.nodes.length;
    if (!canElect || elapsedMs(timer, startedAt) >= maxElectionWaitMs) return leaders;
    release?.();
    await timer.sleep(pollMs, signal);
  }
}
