// A run's clock, timers and timeouts. They are real unless the environment is simulated, in which case every part of the
// run must use virtual time.

import type { RunTime, Timers } from '../../api/time.ts';
import { realTimer } from './clock.ts';
import { measureEventLoopLag } from './event-loop-lag.ts';

export type { Cancel, RunTime, Timers } from '../../api/time.ts';

/** The longest delay that setTimeout accepts. */
const MAX_DELAY_MS = 2 ** 31 - 1;

export const realTimers: Timers = {
  after(delayMs, callback) {
    const timer = setTimeout(callback, Math.min(Math.ceil(delayMs), MAX_DELAY_MS));
    return () => clearTimeout(timer);
  },
  soon(callback) {
    const immediate = setImmediate(callback);
    return () => clearImmediate(immediate);
  },
};

export const realTime: RunTime = {
  ...realTimer(),
  timers: realTimers,
  wallMs: () => Date.now(),
  timeout: (ms) => AbortSignal.timeout(Math.max(0, Math.ceil(ms))),
  drive: (work) => work(),
  measureLag: measureEventLoopLag,
};

/** A clock that shares this time and starts at 0 now, or at the start of the current tick. */
export function clockFromNow(time: Pick<RunTime, 'now'> & Partial<Pick<RunTime, 'timers'>>): {
  now(): number;
} {
  const [now, tickNanos] = [time.now(), time.timers?.tickNanos];
  const origin = tickNanos === undefined ? now : now - (now % tickNanos);
  return { now: () => time.now() - origin };
}
