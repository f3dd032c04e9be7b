// Log time (Ongaro's dissertation, §6.3): the timestamps that a leader puts into commands whose effect depends on time.
// It continues from the latest applied timestamp with the leader's monotonic clock. So wall clocks do not matter, a new
// leader continues where the old one stopped, and a fast or slow clock is only wrong by its rate.

import type { HostClock } from './host.ts';

export class LogClock {
  readonly #clock: Pick<HostClock, 'now'>;
  #stampMs = 0;
  #stampedAt: number;

  constructor(clock: Pick<HostClock, 'now'>) {
    this.#clock = clock;
    this.#stampedAt = clock.now();
  }

  /** The current log time, in whole milliseconds. */
  now(): number {
    return Math.floor(this.#stampMs + this.#clock.now() - this.#stampedAt);
  }

  /**
   * Reports the state machine's log time after entries were applied. A leader's own clock is already ahead of its
   * timestamps; a follower adopts them.
   */
  applied(logTimeMs: number, isLeader: boolean): void {
    if (isLeader && logTimeMs <= this.now()) return;
    if (logTimeMs === this.#stampMs) return;
    this.#stampMs = logTimeMs;
    this.#stampedAt = this.#clock.now();
  }
}
