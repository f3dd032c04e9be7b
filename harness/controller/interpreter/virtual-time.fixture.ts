// Virtual time for tests of the interpreter. It advances only when all work waits, so a minute takes a moment and runs are
// repeatable.

import { type Clock, nanosPerMs } from '../../core/time/clock.ts';
import type { Cancel, Timers } from '../../core/time/run-time.ts';

interface PendingTimer {
  readonly time: number;
  readonly callback: () => void;
}

const TURN_NANOS = 1000;

export class VirtualTime implements Clock, Timers {
  #now = 0;
  #pendingTimers: PendingTimer[] = [];
  readonly #lateMs: () => number;

  /** `lateMs` returns how late each timer fires, to mimic real timers. */
  constructor(lateMs: () => number = () => 0) {
    this.#lateMs = lateMs;
  }

  now(): number {
    return this.#now;
  }

  after(delayMs: number, callback: () => void): Cancel {
    return this.#set(Math.round((Math.ceil(delayMs) + this.#lateMs()) * nanosPerMs), callback);
  }

  soon(callback: () => void): Cancel {
    return this.#set(TURN_NANOS, callback);
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.#set(Math.round(ms * nanosPerMs), resolve));
  }

  /** Advances the time until the work is done. */
  async run<T>(work: Promise<T>): Promise<T> {
    let isDone = false;
    const done = work.finally(() => {
      isDone = true;
    });
    done.catch(() => {});
    for (;;) {
      await new Promise((resolve) => {
        setImmediate(resolve);
      });
      if (isDone) return done;
      const timer = this.#pendingTimers.shift();
      if (timer === undefined) throw new Error(`deadlock: no timer is set at ${this.#now} ns`);
      this.#now = timer.time;
      timer.callback();
    }
  }

  #set(nanos: number, callback: () => void): Cancel {
    const timer = { time: this.#now + nanos, callback };
    const place = this.#pendingTimers.findIndex((other) => other.time > timer.time);
    this.#pendingTimers.splice(place === -1 ? this.#pendingTimers.length : place, 0, timer);
    return () => {
      this.#pendingTimers = this.#pendingTimers.filter((other) => other !== timer);
    };
  }
}
