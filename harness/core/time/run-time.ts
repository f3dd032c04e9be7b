// A run's clock, timers and timeouts. They are real unless the environment is simulated, in which case every part of the
// run must use virtual time.

import { realTimer, type Timer } from './clock.ts';
import { type EventLoopLag, measureEventLoopLag } from './event-loop-lag.ts';

export type Cancel = () => void;

/** How the interpreter waits. */
export interface Timers {
  /** Real timers fire up to a few milliseconds late; generators make up for it (see `stagger`). */
  after(delayMs: number, callback: () => void): Cancel;
  /** Calls back as soon as all pending I/O events have been delivered. */
  soon(callback: () => void): Cancel;
  /** Set if `after` also delivers pending events first, so that it need not be followed by `soon`. */
  readonly afterIsSoon?: true;
  /** Set if timers fire exactly at multiples of this time on the clock, as in the simulator for Linux binaries. */
  readonly tickNanos?: number;
}

export interface RunTime extends Timer {
  readonly timers: Timers;
  /** Milliseconds since 1970 by the controller's wall clock. */
  wallMs(): number;
  timeout(ms: number): AbortSignal;
  /**
   * Runs `work` and returns its result. Virtual time advances only during this call. Rejects on deadlock, and abandons
   * `work`.
   */
  drive<T>(work: () => Promise<T>): Promise<T>;
  /** Measures how late the controller handles its events, until stopped. */
  measureLag(): { stop(): EventLoopLag };
  /** In a simulation: all later random choices of the environment come from this seed. */
  reseed?(seed: number): void;
}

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
 * Aborts after this many milliseconds, without keeping the process alive. `AbortSignal.timeout` does not work within
 * `AbortSignal.any`: Node 20 lets it be garbage-collected there, and the timeout never fires.
 */
export function timeoutSignal(ms: number): AbortSignal {
  const controller = new AbortController();
  const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
  setTimeout(() => controller.abort(reason), ms).unref();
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
