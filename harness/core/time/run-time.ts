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
  timeout: timeoutSignal,
  drive: (work) => work(),
  measureLag: measureEventLoopLag,
};

/**
 * Aborts after this many milliseconds, without keeping the process alive. `AbortSignal.timeout` refuses a fraction, and within
 * `AbortSignal.any` it is garbage-collected once its own last listener is removed, so that it never fires.
 */
export function timeoutSignal(ms: number): AbortSignal {
  const controller = new AbortController();
  const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
  setTimeout(() => controller.abort(reason), Math.min(ms, MAX_DELAY_MS)).unref();
  return controller.signal;
}

/** A clock that shares this time and starts at 0 now, or at the start of the current tick. */
export function clockFromNow(time: Pick<RunTime, 'now'> & Partial<Pick<RunTime, 'timers'>>): {
  now(): number;
} {
  const [now, tickNanos] = [time.now(), time.timers?.tickNanos];
  const origin = tickNanos === undefined ? now : now - (now % tickNanos);
  return { now: () => time.now() - origin };
}
