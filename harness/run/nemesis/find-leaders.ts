import type { Node } from '../../core/environment.ts';
import type { LeaderClaim, System } from '../../core/system.ts';
import { type Timer, withTimeout } from '../../core/time/clock.ts';

const TIMEOUT_MS = 2_000;

/**
 * The nodes that claim leadership, highest term first. There may be several if a deposed leader has not noticed yet. Empty
 * if the system cannot report leaders or does not respond in time. Never rejects.
 */
export async function findLeaders(
  system: System,
  nodes: readonly Node[],
  timer: Timer,
  signal?: AbortSignal,
): Promise<readonly LeaderClaim[]> {
  if (nodes.length === 0) return [];
  try {
    const ask = async (late: AbortSignal) => (await system.leaders?.(nodes, late)) ?? [];
    const claims = await withTimeout(timer, TIMEOUT_MS, ask, signal);
    return [...(claims ?? [])].sort((a, b) => b.term - a.term || (a.node < b.node ? -1 : 1));
  } catch {
    return [];
  }
}
