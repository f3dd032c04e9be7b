// The timer of the observers that poll. A simulated run may wait a day for a replica, and polling would be most of what that costs.

import type { Op } from '../../../checkers/history/operation.ts';
import { nanosPerMs, type Timer } from '../../core/time/clock.ts';

/** The final phase is observed closely for at most this long. */
const maxCloseMs = 600_000;
/** After that, the shortest pause as a share of the further time. */
const pauseShare = 1 / 20;

export interface SlowingTimer extends Timer {
  /** How long `sleep` takes now, if it is asked for this long. An observer that nodes cannot notice may slow down earlier, after `closeMs`. */
  readonly pauseMs: (ms: number, closeMs?: number) => number;
  /** Must receive every event of the history. */
  observe(op: Op): void;
}

export function slowingTimer(timer: Timer): SlowingTimer {
  let finalAt = Infinity;
  const pauseMs = (ms: number, closeMs = maxCloseMs): number =>
    Math.max(
      ms,
      Math.floor(((timer.now() - finalAt) / nanosPerMs - Math.min(closeMs, maxCloseMs)) * pauseShare),
    );
  return {
    pauseMs,
    now: () => timer.now(),
    sleep: (ms, signal) => timer.sleep(pauseMs(ms), signal),
    observe({ process, f, value }) {
      if (process === 'nemesis' && f === 'phase' && value === 'final') finalAt = timer.now();
    },
  };
}
