// A simulated node's clock, as the nemesis changes it.

import type { NodeClock } from '../../../harness/core/environment.ts';
import type { RunTime } from '../../../harness/core/time/run-time.ts';
import type { VirtualClock } from './world/virtual-clock.ts';

export class SimNodeClock implements NodeClock {
  readonly #clock: VirtualClock;
  readonly #time: RunTime;
  #strobe = new AbortController();

  constructor(clock: VirtualClock, time: RunTime) {
    this.#clock = clock;
    this.#time = time;
  }

  async bump(byMs: number): Promise<void> {
    this.#clock.bumpWall(byMs);
  }

  async setRate(rate: number): Promise<void> {
    this.#clock.setWallRate(rate);
  }

  /** Changes the rate of the wall clock too, because both clocks count the same oscillator. */
  async setMonotonicRate(rate: number): Promise<void> {
    this.#clock.setWallRate(rate);
    this.#clock.setMonotonicRate(rate);
  }

  async strobe(options: {
    readonly deltaMs: number;
    readonly periodMs: number;
    readonly durationMs: number;
  }): Promise<void> {
    this.#strobe.abort();
    this.#strobe = new AbortController();
    const { signal } = this.#strobe;
    let sign = 1;
    for (
      let remainingMs = options.durationMs;
      remainingMs > 0 && !signal.aborted;
      remainingMs -= options.periodMs
    ) {
      this.#clock.bumpWall(sign * options.deltaMs);
      sign = -sign;
      await this.#time.sleep(Math.min(options.periodMs, remainingMs), signal);
    }
    // If `reset` ended the strobe, it has already corrected the clock.
    if (sign === -1 && !signal.aborted) this.#clock.bumpWall(-options.deltaMs);
  }

  async reset(): Promise<void> {
    this.#strobe.abort();
    this.#clock.reset();
  }

  async offsetMs(): Promise<number> {
    return this.#clock.wallOffsetMs();
  }
}
