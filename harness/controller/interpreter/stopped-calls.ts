// Decides which calls are left out because their client thread or their key has been stopped.

import { awaitRecoveryCall } from '../../../checkers/faults/liveness.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { Planned } from '../../generator/generator.ts';
import type { Stopped } from '../state/test-plan.ts';

/**
 * The returned function must see every planned call, in order. All clients return for the liveness check and the final
 * reads, which would otherwise blame the store for calls that no client made.
 */
export function stoppedCalls({ threads, keys }: Stopped): (planned: Planned, now: number) => boolean {
  let isOver = false;
  return ({ thread, call: { f, key, value } }, now) => {
    if (thread === 'nemesis') isOver ||= f === awaitRecoveryCall || (f === 'phase' && value === 'final');
    if (thread === 'nemesis' || isOver) return false;
    const keyMs = key === undefined ? undefined : keys.get(key);
    return now >= Math.min(threads.get(thread) ?? Infinity, keyMs ?? Infinity) * nanosPerMs;
  };
}
