// The clocks of one machine: a monotonic clock and a wall clock, which can run fast, slow or not at all, and jump. Timers
// are converted to simulated time when they are set, and again whenever the monotonic clock changes.

import type { Timer } from '../../server/host.ts';
import type { Cancel, VirtualTime } from './virtual-time.ts';

/** Reading of a clock in milliseconds at one simulated time, and its rate from then on. */
class Reading {
  #atUs = 0;
  #localMs: number;
  #rate: number;

  constructor(localMs: number, rate: number) {
    this.#localMs = localMs;
    this.#rate = rate;
  }

  get rate(): number {
    return this.#rate;
  }

  now(nowUs: number): number {
    return this.#localMs + ((nowUs - this.#atUs) / 1000) * this.#rate;
  }

  set(nowUs: number, localMs: number, rate: number): void {
    this.#localMs = localMs;
    this.#rate = rate;
    this.#atUs = nowUs;
  }

  /** Simulated time at which this clock reads `localMs`, but not before `nowUs`. Infinite if the clock has stopped. */
  whenUs(nowUs: number, localMs: number): number {
    if (this.#rate === 0) return Number.POSITIVE_INFINITY;
    let atUs = Math.max(nowUs, Math.ceil(this.#atUs + ((localMs - this.#localMs) * 1000) / this.#rate));
    // The division may have been rounded down.
    while (this.now(atUs) < localMs) atUs += 1;
    return atUs;
  }
}

interface VirtualClockOptions {
  /** Start of the simulation, in milliseconds since 1970. */
  readonly wallMs: number;
  readonly rate: number;
  /** By how much the wall clock is ahead at the start. */
  readonly wallOffsetMs: number;
}

interface ClockTimer {
  readonly deadlineMs: number;
  readonly fire: () => void;
  /** Undefined while the clock has stopped. */
  event: Cancel | undefined;
}

export class VirtualClock {
  readonly #time: VirtualTime;
  readonly #options: VirtualClockOptions;
  readonly #monotonic: Reading;
  readonly #wall: Reading;
  readonly #timers = new Set<ClockTimer>();

  constructor(time: VirtualTime, options: VirtualClockOptions) {
    this.#time = time;
    this.#options = options;
    this.#monotonic = new Reading(0, options.rate);
    this.#wall = new Reading(options.wallMs + options.wallOffsetMs, options.rate);
  }

  /** Milliseconds since the start of the simulation, by this machine's clock. */
  nowMs(): number {
    return this.#monotonic.now(this.#time.nowUs);
  }

  /** Whole milliseconds since 1970, by this machine's wall clock. */
  wallMs(): number {
    return Math.floor(this.#wall.now(this.#time.nowUs));
  }

  /** By how much the wall clock is ahead of the correct time, in milliseconds. */
  wallOffsetMs(): number {
    return this.#wall.now(this.#time.nowUs) - this.#trueTimeMs();
  }

  /** Calls `fire` after `delayMs` of this clock, but never at the current simulated time. */
  timer(delayMs: number, fire: () => void): Timer {
    const timer: ClockTimer = { deadlineMs: this.nowMs() + Math.max(delayMs, 0), fire, event: undefined };
    this.#timers.add(timer);
    this.#schedule(timer);
    return {
      cancel: () => {
        this.#timers.delete(timer);
        timer.event?.cancel();
      },
    };
  }

  /** Moves the wall clock forward by this much, at once. */
  bumpWall(byMs: number): void {
    this.#wall.set(this.#time.nowUs, this.#wall.now(this.#time.nowUs) + byMs, this.#wall.rate);
  }

  /** Sets the rate of the wall clock, without a jump. 0 stops it. */
  setWallRate(rate: number): void {
    this.#wall.set(this.#time.nowUs, this.#wall.now(this.#time.nowUs), rate);
  }

  /** Sets the rate of the monotonic clock and its timers. 0 stops them. */
  setMonotonicRate(rate: number): void {
    if (!(rate >= 0)) throw new RangeError(`invalid clock rate ${rate}`);
    this.#setMonotonic(this.nowMs(), rate);
  }

  /** Moves the monotonic clock forward by this much, at once. Only a faulty one goes back. */
  bumpMonotonic(byMs: number): void {
    this.#setMonotonic(this.nowMs() + byMs, this.#monotonic.rate);
  }

  /** Restores the offset of the wall clock and the rates with which this machine started. */
  reset(): void {
    const { rate, wallOffsetMs } = this.#options;
    this.#wall.set(this.#time.nowUs, this.#trueTimeMs() + wallOffsetMs, rate);
    if (this.#monotonic.rate !== rate) this.setMonotonicRate(rate);
  }

  #setMonotonic(localMs: number, rate: number): void {
    this.#monotonic.set(this.#time.nowUs, localMs, rate);
    for (const timer of [...this.#timers].sort((a, b) => a.deadlineMs - b.deadlineMs)) {
      timer.event?.cancel();
      this.#schedule(timer);
    }
  }

  #trueTimeMs(): number {
    return this.#options.wallMs + this.#time.nowUs / 1000;
  }

  #schedule(timer: ClockTimer): void {
    const atUs = this.#monotonic.whenUs(this.#time.nowUs + 1, timer.deadlineMs);
    if (atUs === Number.POSITIVE_INFINITY) timer.event = undefined;
    else
      timer.event = this.#time.at(atUs, () => {
        this.#timers.delete(timer);
        timer.fire();
      });
  }
}
