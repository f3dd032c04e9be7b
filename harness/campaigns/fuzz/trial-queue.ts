// Hands out the trials of a campaign's schedule, takes back those that are deferred, and knows which have not been counted.

import type { Deferral, PlannedTrial, TrialSource } from './fuzz-target.ts';
import {
  type LeftOut,
  leftOut,
  type Scheduled,
  type Seeds,
  schedule,
  scheduleHead,
} from './trial-schedule.ts';

/** They are asked before each trial. */
interface Limits {
  readonly hasEnded: () => boolean;
  readonly isTimeUp: (next: Scheduled) => boolean;
  /** A trial has found a violation that is not accepted. */
  readonly hasFailed: () => boolean;
}

export class TrialQueue {
  /** The trials so far show that none can be valid. */
  hasGivenUp = false;
  readonly #source: TrialSource;
  readonly #seeds: Seeds;
  readonly #limits: Limits;
  readonly #head: readonly Scheduled[];
  readonly #nextSeed: number;
  readonly #deferred: Scheduled[] = [];
  /** They were deferred, and have not been counted since. */
  readonly #unsettled = new Set<PlannedTrial>();
  readonly #cutOff: Scheduled[] = [];
  #unstarted: readonly Scheduled[] = [];
  #uncounted = 0;
  #isExhausted = false;

  constructor(source: TrialSource, seeds: Seeds, limits: Limits) {
    const { head, nextSeed } = scheduleHead(source, seeds);
    this.#source = source;
    this.#seeds = seeds;
    this.#limits = limits;
    this.#head = head;
    this.#nextSeed = nextSeed;
  }

  /** The seeds or the time are used up, and every trial that has started was counted. */
  get isFinished(): boolean {
    return this.#isExhausted && this.#uncounted === 0;
  }

  *takeAll(): Generator<Scheduled> {
    const [source, head] = [this.#source, this.#head];
    for (const scheduled of schedule(source, this.#seeds, head, this.#nextSeed)) {
      const place = head.indexOf(scheduled);
      if (place < 0) yield* this.takeDeferred();
      const hasRun = scheduled.trial === source.first;
      if (!hasRun && this.#limits.hasEnded()) return;
      // A saved finding must still get its chance to fail.
      this.hasGivenUp = !hasRun && !scheduled.isFromCorpus && source.isNeverValid?.() === true;
      if (this.hasGivenUp) return;
      if (scheduled.trial.isNeeded?.() === false) continue;
      if (!hasRun && this.#limits.isTimeUp(scheduled)) {
        this.#unstarted = place < 0 ? [scheduled] : head.slice(place);
        break;
      }
      this.#uncounted++;
      yield scheduled;
    }
    this.#isExhausted = true;
  }

  /** Unless the campaign has failed, it has no verdict without them, so they start even if its time is up. */
  *takeDeferred(): Generator<Scheduled> {
    const { hasEnded, hasFailed, isTimeUp } = this.#limits;
    while (this.#deferred.length > 0 && !hasEnded()) {
      const scheduled = this.#deferred.shift() as Scheduled;
      if (hasFailed() && isTimeUp(scheduled)) this.#uncounted--;
      else yield scheduled;
    }
  }

  /** Whether it comes before the end of the opening. */
  isInOpening(scheduled: Scheduled): boolean {
    return this.#head.includes(scheduled);
  }

  /** A stall must be simulated in full sooner or later, so deferring it pays only while the opening waits. */
  deferralFor(scheduled: Scheduled): Deferral | undefined {
    if (this.#unsettled.has(scheduled.trial)) return 'settling';
    return this.#head.slice(0, -1).includes(scheduled) ? 'on-stall' : undefined;
  }

  defer(scheduled: Scheduled): void {
    this.#deferred.push(scheduled);
    this.#unsettled.add(scheduled.trial);
  }

  count(scheduled: Scheduled, isCutOff: boolean): void {
    this.#uncounted--;
    this.#unsettled.delete(scheduled.trial);
    if (isCutOff) this.#cutOff.push(scheduled);
  }

  /** Undefined if the time limit has left nothing out. */
  leftOut(): LeftOut | undefined {
    const unfinished = [...this.#cutOff, ...this.#unstarted];
    const nextSeed = this.#unstarted.length > 0 ? this.#nextSeed : undefined;
    return unfinished.length === 0 ? undefined : leftOut(this.#head, unfinished, nextSeed, this.#seeds);
  }
}
