// The search behind `why`: cuts a run at its violation, removes faults, and then replaces or reduces its load. A change
// is kept only if the run still fails. Changes late in the run are tried first, because an exact run stays identical up to them.

import assert from 'node:assert';
import { plural } from '../../../checkers/plural.ts';
import { momentText } from '../../../checkers/time-text.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { FaultRecording } from '../../plan/faults/fault-recording.ts';
import { fromTime } from '../../plan/faults/variations.ts';
import type { Bystanders } from '../runner/run-violation.ts';
import { faultCountText } from './fault-count.ts';
import { isWithin, type RunSize } from './run-size.ts';
import {
  cutAt,
  findHeal,
  type Injection,
  reseededAt,
  type Schedule,
  type Span,
  slackMs,
  startOf,
  withShorterFaults,
} from './schedule.ts';

/** A run with the violation. */
export interface Failure {
  readonly schedule: Schedule;
  /** When the violation's first operation began, and when the history proved it. Absent if unknown. */
  readonly fromMs?: number;
  readonly atMs?: number;
  /** When it happened. The history may prove its kind only later. */
  readonly occurredMs?: number;
  /** Absent if they differ from one rerun to the next. */
  readonly bystanders?: Bystanders;
  readonly size: RunSize;
}

export type Stage = 'cut' | 'faults' | 'script' | 'load';

export interface MinimizeOptions<F extends Failure> {
  /** Runs the schedule, and resolves to undefined if it does not show the violation of `best`. `step` describes the change. */
  readonly attempt: (schedule: Schedule, step: string, best: F, stage?: Stage) => Promise<F | undefined>;
  /** Whether a schedule always gives the same run. If not, `attempt` must try it several times. */
  readonly isExact: boolean;
  /** The scripts that may replace a run's workload, the smallest first. */
  readonly scriptsOf: (failure: F) => readonly FaultRecording[];
  /** The size of the user's run, if the result must not exceed it. The search may pass through larger ones, since clients get more done with fewer faults. */
  readonly maxSize?: RunSize;
  /** Whether the stage may start another run. */
  readonly hasBudget: (stage: Stage) => boolean;
}

export interface Minimized<F> {
  /** Undefined if every failing rerun exceeded `maxSize`. */
  readonly smallest: F | undefined;
  /** The smallest run that still has all clients and keys. It is the more likely one to fail with other seeds. */
  readonly withFullLoad: F;
  /** False if the budget ended before the search had tried to remove each fault. */
  readonly hasTriedEachFault: boolean;
}

/** A run that is shorter by less than this is not worth a rerun. */
const minSavingMs = 250;
/**
 * How many seeds an exact run gets. Removing a fault changes the rest of the run, so one valid rerun does not show that the fault is
 * needed. With few operations, it is often chance whether a fault hits one, so the smallest script gets even more.
 */
const exactRounds = { faults: 3, script: 6 };

/** Without a time, the first reruns cover these shares of the run. */
const earlyShares = [1 / 8, 1 / 3];

/** The times at which to cut a run before it is ever replayed in full, which may take the whole time budget. */
export function earlyEnds({ endMs }: Schedule, violationMs: number | undefined): readonly number[] {
  const ends =
    violationMs === undefined ? earlyShares.map((share) => share * endMs) : [violationMs + slackMs];
  return ends.filter((ms) => ms >= slackMs && ms < endMs);
}

/** The schedules to try before one with all faults: the fault that overlaps the violation most, and then twice as many each time. */
export function likelySchedules(whole: Schedule, violation: Span): readonly Schedule[] {
  const overlapMs = (injection: Injection): number =>
    Math.min(findHeal(injection)?.atMs ?? Infinity, violation.toMs) -
    Math.max(startOf(injection), violation.fromMs);
  const ranked = whole.injections.toSorted((a, b) => overlapMs(b) - overlapMs(a));
  const schedules: Schedule[] = [];
  for (let count = 1; count < ranked.length; count *= 2) {
    const likely = ranked.slice(0, count);
    schedules.push({ ...whole, injections: whole.injections.filter((each) => likely.includes(each)) });
  }
  return schedules;
}

export async function minimizeRun<F extends Failure>(
  original: F,
  options: MinimizeOptions<F>,
): Promise<Minimized<F>> {
  const search = new Search(original, options);
  // In any other run, the violation comes at another time in each rerun.
  if (options.isExact) await search.cut();
  await search.dropLateFaults();
  const hasTriedEachFault = await search.removeFaults();
  if (!options.isExact) await search.shortenFaults();
  const withFullLoad = search.best;
  await search.dropLateFaults();
  if (!(await search.replaceLoad())) {
    await search.trim();
    await (options.isExact ? search.stopBystanders() : search.reduceClients());
    await search.dropLateFaults();
  }
  return { smallest: search.smallest, withFullLoad, hasTriedEachFault };
}

class Search<F extends Failure> {
  best: F;
  /** The latest `best` that is no larger than the user's run. */
  smallest: F | undefined;
  readonly #options: MinimizeOptions<F>;
  readonly #tried = new Set<string>();
  /** The stages that have left out a rerun for lack of budget. */
  readonly #hasSkipped = new Set<Stage>();

  constructor(original: F, options: MinimizeOptions<F>) {
    this.best = original;
    this.#options = options;
    this.smallest = this.#fits(original) ? original : undefined;
    this.#tried.add(JSON.stringify(original.schedule));
  }

  /** Bisects for the end if the violation has no time, or shows only after the main phase, as in the final reads. */
  async cut(): Promise<void> {
    const { atMs = Infinity, fromMs = 0, schedule } = this.best;
    if (atMs < schedule.endMs) {
      if (atMs + slackMs >= schedule.endMs || (await this.#endAt(atMs + slackMs))) return;
    }
    let validMs = atMs < schedule.endMs ? atMs + slackMs : Math.min(fromMs, schedule.endMs / 2);
    for (;;) {
      const { endMs } = this.best.schedule;
      if (endMs - validMs <= Math.max(slackMs, endMs / 8) || !this.#options.hasBudget('cut')) return;
      const middleMs = (validMs + endMs) / 2;
      if (!(await this.#endAt(middleMs))) validMs = middleMs;
    }
  }

  /** A fault that starts after the violation cannot have caused it, so this rerun is made whatever the budget. */
  async dropLateFaults(): Promise<void> {
    const { schedule, atMs = Infinity, occurredMs = atMs } = this.best;
    const injections = schedule.injections.filter((injection) => startOf(injection) <= occurredMs);
    if (injections.length < schedule.injections.length)
      await this.#try({ ...schedule, injections }, 'without the faults after the violation');
  }

  /** Resolves to whether the first round was completed. */
  async removeFaults(): Promise<boolean> {
    // In an exact run, the faults of one moment are one strike. A hand-written schedule may give unrelated faults the same time.
    const identify = (injection: Injection): unknown =>
      this.#options.isExact ? startOf(injection) : injection[0];
    let isComplete = true;
    for (let round = 0; round < this.#countRounds('faults'); round++) {
      await this.#keepFaults(() => false, round);
      await this.#keepLatestFaults(round);
      for (const kind of new Set(this.best.schedule.injections.map(([first]) => first?.f)))
        await this.#keepFaults(([first]) => first?.f !== kind, round);
      for (let size = this.best.schedule.injections.length >> 1; size >= 1; size >>= 1) {
        const starts = this.best.schedule.injections.map(identify);
        for (let end = starts.length; end > 0; end -= size) {
          const removed = starts.slice(Math.max(0, end - size), end);
          await this.#keepFaults((injection) => !removed.includes(identify(injection)), round);
        }
      }
      if (round === 0) isComplete = !this.#hasSkipped.has('faults');
    }
    return isComplete;
  }

  async shortenFaults(): Promise<void> {
    for (;;) {
      const shorter = withShorterFaults(this.best.schedule);
      if (shorter === undefined || !(await this.#try(shorter, 'shorter faults', 'faults'))) return;
    }
  }

  /** Resolves to whether a script shows the violation. */
  async replaceLoad(): Promise<boolean> {
    const { schedule } = this.best;
    const scripts = this.#options.scriptsOf(this.best);
    for (let round = 0; round < this.#countRounds('script'); round++) {
      for (const script of round === 0 ? scripts : scripts.slice(0, 1)) {
        const scripted = { ...schedule, script };
        const step = `${plural(script.operations?.length ?? 0, 'operation')} in ${timeText(script.lengthMs)}`;
        const fails = await (round === 0
          ? this.#try(scripted, step, 'script')
          : this.#try(reseededAt(scripted, 0, round), `${step}, new seed`, 'script'));
        if (fails) return true;
      }
    }
    return false;
  }

  /** Removes the slack after the violation. */
  async trim(): Promise<void> {
    const { atMs = Infinity, schedule } = this.best;
    if (atMs + minSavingMs < schedule.endMs) await this.#endAt(atMs + 1, 'load');
  }

  /** Stops the clients and keys that the violation does not involve: from the start, or else from its first operation. */
  async stopBystanders(): Promise<void> {
    for (const [setting, member, noun] of [
      ['stopKeys', 'keys', 'key'],
      ['stopClients', 'threads', 'client'],
    ] as const) {
      const { schedule, bystanders, fromMs = 0 } = this.best;
      assert(bystanders, 'an exact run has known bystanders');
      const stopped: readonly (string | number)[] = bystanders[member];
      for (const ms of stopped.length === 0 ? [] : [0, fromMs]) {
        const entries = [...new Set([...schedule[setting], ...stopped.map((each) => fromTime(each, ms))])];
        const step = `without ${plural(stopped.length, noun)}${ms === 0 ? '' : ` from ${timeText(ms)}`}`;
        if (await this.#try({ ...schedule, [setting]: entries }, step, 'load')) break;
      }
    }
  }

  async reduceClients(): Promise<void> {
    await this.#try({ ...this.best.schedule, hasFewerClients: true }, 'fewer clients', 'load');
  }

  /** Tries only the faults that overlap the violation, or the last one before it. */
  async #keepLatestFaults(round: number): Promise<void> {
    const { schedule, atMs = Infinity, fromMs = atMs } = this.best;
    const earlier = schedule.injections.filter((injection) => startOf(injection) <= atMs);
    const overlapping = earlier.filter((calls) => (calls[1]?.atMs ?? Infinity) >= fromMs);
    const kept = overlapping.length > 0 ? overlapping : earlier.slice(-1);
    await this.#keepFaults((injection) => kept.includes(injection), round);
  }

  /** Later rounds try the same faults with another seed, from the first fault that is removed. */
  async #keepFaults(isKept: (injection: Injection) => boolean, round: number): Promise<void> {
    const { schedule, atMs = Infinity } = this.best;
    const removed = schedule.injections.find((injection) => !isKept(injection));
    if (removed === undefined) return;
    const fewer = cutAt({ ...schedule, injections: schedule.injections.filter(isKept) }, atMs + slackMs);
    const step = `${faultCountText(fewer.injections)}${round === 0 ? '' : ', new seed'}`;
    await this.#try(round === 0 ? fewer : reseededAt(fewer, startOf(removed), round), step, 'faults');
  }

  #countRounds(stage: keyof typeof exactRounds): number {
    return this.#options.isExact ? exactRounds[stage] : 1;
  }

  #fits({ size }: F): boolean {
    const { maxSize } = this.#options;
    return maxSize === undefined || isWithin(size, maxSize);
  }

  #endAt(ms: number, stage: Stage = 'cut'): Promise<boolean> {
    return this.#try(cutAt(this.best.schedule, ms), `cut at ${timeText(ms)}`, stage);
  }

  async #try(schedule: Schedule, step: string, stage?: Stage): Promise<boolean> {
    const name = JSON.stringify(schedule);
    if (this.#tried.has(name)) return false;
    if (stage !== undefined && !this.#options.hasBudget(stage)) {
      this.#hasSkipped.add(stage);
      return false;
    }
    this.#tried.add(name);
    const failure = await this.#options.attempt(schedule, step, this.best, stage);
    if (failure === undefined) return false;
    const fits = this.#fits(failure);
    // Less load can make a run larger, because its phases wait for calls to succeed.
    if (!fits && (stage === 'script' || stage === 'load')) return false;
    this.best = failure;
    if (fits) this.smallest = failure;
    return true;
  }
}

function timeText(ms: number): string {
  return momentText(ms * nanosPerMs, 2);
}
