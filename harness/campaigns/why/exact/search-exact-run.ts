// Searches for the smallest variation of a deterministic run that still has its violation.

import { momentText } from '../../../../checkers/time-text.ts';
import type { TestPlan } from '../../../controller/state/test-plan.ts';
import { defined } from '../../../core/defined.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import type { SavedConfig } from '../../../plan/config/saved-config.ts';
import type { TestRun } from '../../../run-directory/finished-run.ts';
import { type FocusedRun, mainViolation } from '../../runner/main-violation.ts';
import {
  bystandersOf,
  followedViolation,
  occurredAt,
  type RunViolation,
  storyOf,
  violationsIn,
} from '../../runner/run-violation.ts';
import { outcomeText, type Rerun, type Variation } from '../execute-rerun.ts';
import { type FaultFreeReruns, withRerun } from '../fault-need.ts';
import { earlyEnds, type Failure, type Minimized, type Stage } from '../minimize-run.ts';
import type { Rerunner } from '../rerunner.ts';
import { isWithin, sizeOf } from '../run-size.ts';
import { configOf, cutAt, pinnedConfig, type Schedule, scheduleOf } from '../schedule.ts';
import { scriptsOf } from '../violation-scripts.ts';
import { type Forecast, minimizeWithForecast } from './forecast.ts';

/** The cost, in trials, that may have been used when each stage ends. Scripts are few and short. The evidence takes two more runs. */
const maxTrials: Readonly<Record<Stage, number>> = { cut: 5, faults: 11, script: Infinity, load: 20 };
/** Any rerun with the violation shows that the store still has its bug. The exact run is replayed only after this many without. */
const maxRerunsBeforeReplay = 2;

export interface SearchOptions {
  /** The run's test, with its seed. */
  readonly config: SavedConfig;
  readonly plan: TestPlan;
  readonly rerunner: Rerunner;
  readonly onStep: (text: string) => void;
  /** A bisection needs the workload, whose calls vary with the seed. */
  readonly keepsWorkload: boolean;
  /** The reruns may reuse a controller. */
  readonly isWarm: boolean;
}

export interface FailingRun extends Failure {
  readonly directory: string;
  readonly run: TestRun;
  readonly violation: RunViolation;
}

export interface Searched extends Minimized<FailingRun> {
  readonly smallest: FailingRun;
  readonly faultFree: FaultFreeReruns;
}

/** The exact rerun lacked the violation, or did not finish. */
export type NotReproduced = Exclude<Rerun, { outcome: 'violation' }>;

export class ExactSearch {
  readonly #original: FocusedRun;
  readonly #options: SearchOptions;
  readonly #pinned: SavedConfig;
  #faultFree: FaultFreeReruns = { runs: 0 };
  #hasReproduced = false;
  #replay: FailingRun | NotReproduced | undefined;

  constructor(original: FocusedRun, options: SearchOptions) {
    this.#original = original;
    this.#options = options;
    this.#pinned = pinnedConfig(options.config, options.plan);
  }

  async search(): Promise<Searched | NotReproduced> {
    const { plan } = this.#options;
    // Scenarios and scripted operations have no schedule to vary.
    const canVary = plan.script?.replaces !== 'run' && plan.summary.scenario === undefined;
    const first = canVary ? await this.#findStart() : await this.#replayExactly();
    if ('outcome' in first) return first;
    const minimized = canVary
      ? await this.#minimize(first)
      : { smallest: first, withFullLoad: first, hasTriedEachFault: false };
    // The answer is written into its run's directory, so it must be a rerun.
    const isRerun = minimized.smallest?.run !== this.#original;
    const smallest = (isRerun ? minimized.smallest : undefined) ?? (await this.#replayExactly());
    return 'outcome' in smallest ? smallest : { ...minimized, smallest, faultFree: this.#faultFree };
  }

  /** The run cut at its violation, or the original itself if nothing can be cut off. */
  async #findStart(): Promise<FailingRun | NotReproduced> {
    const original = this.#original;
    const whole = scheduleOf(original, this.#options.config, this.#options.plan);
    const ends = earlyEnds(whole, mainViolation(original)?.atMs);
    let start =
      ends.length === 0
        ? failureOf({ outcome: 'violation', directory: '', run: original }, whole, original)
        : undefined;
    for (const endMs of ends)
      start ??= await this.#attempt(
        undefined,
        cutAt(whole, endMs),
        `cut at ${momentText(endMs * nanosPerMs, 2)}`,
      );
    return start ?? this.#replayExactly();
  }

  #minimize(first: FailingRun): Promise<Minimized<FailingRun>> {
    const { rerunner, keepsWorkload } = this.#options;
    const isGone = (): boolean => this.#replay !== undefined && !this.#hasReproduced;
    return minimizeWithForecast(first, {
      attempt: async (...attempt) => {
        if (!this.#hasReproduced && rerunner.runs >= maxRerunsBeforeReplay) await this.#replayExactly();
        return isGone() ? undefined : this.#attempt(...attempt);
      },
      isExact: true,
      maxSize: sizeOf(this.#original.history),
      hasBudget: (stage) => rerunner.runsLeft(maxTrials[stage]) >= 1,
      scriptsOf: ({ run, violation: { counterexample } }) =>
        counterexample === undefined || keepsWorkload ? [] : scriptsOf(run, counterexample),
    });
  }

  async #attempt(
    forecast: Forecast | undefined,
    schedule: Schedule,
    step: string,
    best?: FailingRun,
    stage?: Stage,
  ): Promise<FailingRun | undefined> {
    const original = this.#original;
    const { rerunner, onStep, isWarm } = this.#options;
    const variationOf = (each: Schedule): Variation => ({
      config: configOf(this.#pinned, each),
      script: each.script,
    });
    const { config, script } = variationOf(schedule);
    const upcoming = async (count: number): Promise<Variation[]> =>
      ((await forecast?.(count)) ?? []).map(variationOf);
    const rerun = await rerunner.run(config, { script, isWarm, upcoming });
    const failure = failureOf(rerun, schedule, original, best);
    this.#hasReproduced ||= failure !== undefined;
    const isControl = stage === 'faults' && schedule.injections.length === 0;
    if (failure === undefined && isControl)
      this.#faultFree = withRerun(this.#faultFree, rerun, mainViolation(original) ?? {});
    const isLarger = failure !== undefined && !isWithin(failure.size, sizeOf(original.history));
    if (rerun.outcome !== 'canceled')
      onStep(
        `${step}: ${failure ? 'still fails' : outcomeText(rerun)}${isLarger ? ', but in a larger run' : ''}`,
      );
    return failure;
  }

  /** Runs at most once. */
  async #replayExactly(): Promise<FailingRun | NotReproduced> {
    this.#replay ??= await replayExactly(this.#original, this.#options);
    this.#hasReproduced ||= !('outcome' in this.#replay);
    return this.#replay;
  }
}

async function replayExactly(
  original: FocusedRun,
  { config, plan, rerunner, onStep }: SearchOptions,
): Promise<FailingRun | NotReproduced> {
  const replay = await rerunner.run(config, { isKept: true });
  if (replay.outcome !== 'violation') return replay;
  const failure = failureOf(replay, scheduleOf(replay.run, config, plan), original);
  if (failure === undefined) return { outcome: 'no violation', directory: replay.directory };
  onStep('the exact run: reproduced');
  return failure;
}

/**
 * A report tells one story, so a rerun must have the violation with the same operations. One with others counts only if the run is
 * simpler, or once the operations have changed anyway. Another violation of the original run never does.
 */
function failureOf(
  rerun: Rerun,
  schedule: Schedule,
  original: FocusedRun,
  best?: FailingRun,
): FailingRun | undefined {
  if (rerun.outcome !== 'violation') return undefined;
  const { directory, run } = rerun;
  const known = violationsIn(original).map(storyOf);
  const wanted: Partial<RunViolation> = best?.violation ?? mainViolation(original) ?? {};
  const [before, left] = [best?.schedule.injections.length ?? Infinity, schedule.injections.length];
  const isSimpler = left < before;
  const isShorter = schedule.endMs < Math.min(best?.schedule.endMs ?? 0, wanted.atMs ?? 0);
  const mayChange =
    schedule.script !== undefined || isSimpler || isShorter || !known.includes(storyOf(wanted));
  const violation = followedViolation(
    violationsIn(run),
    wanted,
    (each) => mayChange && !known.includes(storyOf(each)),
  );
  if (violation === undefined) return undefined;
  const { atMs, counterexample } = violation;
  const isVaguer = counterexample?.mayBeLost === true && wanted.counterexample?.mayBeLost !== true;
  if (isVaguer && schedule.script !== undefined) return undefined;
  const occurred = occurredAt(run, violation);
  const times = defined({
    atMs,
    occurredMs: occurred && occurred / nanosPerMs,
    fromMs: counterexample && counterexample.from / nanosPerMs,
  });
  const bystanders = bystandersOf(run, violation);
  return { directory, run, violation, schedule, bystanders, size: sizeOf(run.history), ...times };
}
