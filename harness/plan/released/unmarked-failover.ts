// The length of the first failover in a history that does not mark it.

import { faultCalls, phases } from '../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../checkers/history/history.ts';
import { nanosPerMs } from '../../core/time/clock.ts';

/** A random fault waits before its first call, so only the failover's come at the very start of the main phase, and right after each other. */
export function unmarkedFailoverMs(history: History, limitMs: number): number {
  const [main, recovery] = ['main', 'recovery'].map((phase) =>
    phases(history).find(({ name }) => name === phase),
  );
  if (main === undefined) return 0;
  const calls = faultCalls(history).filter(({ f }) => f !== 'phase');
  let endedAt = main.time;
  for (let place = 0; place < calls.length; place += 2) {
    const [cut, heal] = [calls[place], calls[place + 1]];
    if (cut?.f !== 'start-partition' || history.time(cut.index) - endedAt >= nanosPerMs) break;
    endedAt = history.time(heal?.completion ?? history.length - 1);
  }
  const tookMs = (endedAt - main.time) / nanosPerMs;
  // Up to version 0.6.0, the failover counted toward the limit.
  const overrunMs = (recovery?.time ?? Infinity) / nanosPerMs - limitMs;
  return Math.max(0, Math.floor(Math.min(tookMs, overrunMs)));
}
