// `faultline why` for a run that does not repeat exactly: finds a schedule that fails again, minimizes it with several tries for each
// change, and counts how often the result fails.

import assert from 'node:assert';
import { plural } from '../../../../checkers/plural.ts';
import type { CauseSteps } from '../../../../reports/model/cause/cause-sentence.ts';
import { singleLine } from '../../../../reports/text/safe-text.ts';
import { traitsOf } from '../../../core/environment-traits.ts';
import { clientNodes } from '../../../core/roles.ts';
import type { PlanSummary } from '../../../facts/plan-summary.ts';
import type { SavedConfig } from '../../../plan/config/saved-config.ts';
import type { FaultRecording } from '../../../plan/faults/fault-recording.ts';
import { withoutIdleTime } from '../../../plan/faults/shorter-recording.ts';
import type { TestRun } from '../../../run-directory/finished-run.ts';
import { isWrongResult } from '../../runner/attempt.ts';
import { type FocusedRun, focused, mainViolation, signaturesIn } from '../../runner/main-violation.ts';
import type { Rerun } from '../execute-rerun.ts';
import { faultCountText } from '../fault-count.ts';
import { type FaultFreeReruns, faultNeedText, withRerun } from '../fault-need.ts';
import {
  faultsOfViolation,
  findingOfRun,
  hasViolationOf,
  spanOfViolation,
  violationSentence,
  violationSteps,
} from '../finding-of-run.ts';
import { likelySchedules, minimizeRun, type Stage } from '../minimize-run.ts';
import type { Rerunner } from '../rerunner.ts';
import { sizeOf } from '../run-size.ts';
import { type Answer, saveAnswer } from '../save-cause.ts';
import { type Schedule, toRecording, toSchedule } from '../schedule.ts';
import { type FailureCount, failureRateClause } from './failure-rate.ts';
import { writeLooseScript } from './loose-script.ts';
import {
  defaultTries,
  describeMisses,
  type FailingVariant,
  type Rounds,
  retry,
  type Tried,
  type Variant,
} from './retry.ts';

/** Tries before concluding that a violation does not reproduce, and seeds for a simulated script, since some elect the wrong leader. */
const extendedTries = 12;

/** If scripted operations reproduce the violation less often than this in real time, keep the workload instead. */
const minScriptShare = 0.8;

export interface InexactOptions {
  readonly rerunner: Pick<Rerunner, 'run' | 'saveVariant'>;
  /** The test without its faults and seed. */
  readonly config: SavedConfig;
  /** How many times to rerun the result. */
  readonly repeat: number;
  /** The signatures of the run's other violations that may be explained instead, if they repeat and the wanted one does not. */
  readonly fallbacks?: readonly string[];
  readonly signal: AbortSignal;
  readonly onStep: (text: string) => void;
}

export interface InexactAnswer extends Answer {
  readonly smallest: FailingVariant;
  readonly cause: CauseSteps;
  /** How often the result failed. It has no runs if the search ended before it could count that. */
  readonly count: FailureCount;
  /** The signature of the violation that is explained instead of the wanted one. */
  readonly fallback?: string;
}

interface Reproduction extends FailingVariant {
  /** How often it failed, if that has been counted. */
  readonly count?: FailureCount;
}

/** Resolves to undefined if the violation does not reproduce. */
export async function explainInexactRun(
  original: FocusedRun,
  options: InexactOptions,
): Promise<InexactAnswer | undefined> {
  const attempts = new Attempts(original, options);
  const first = await attempts.reproduce();
  if (first === undefined) return explainFallback(original, attempts.findFallback(), options);
  options.onStep(`so far: ${violationSentence(attempts.focus(first.run), false)}`);
  const isScripted = (first.schedule.script ?? original.plan.scenario) !== undefined;
  const minimized = isScripted
    ? { smallest: first, hasTriedEachFault: false }
    : await minimizeRun(first, {
        attempt: (schedule, step, _best, stage) => attempts.attempt(schedule, step, stage),
        isExact: false,
        hasBudget: () => !options.signal.aborted,
        scriptsOf: ({ run }) => attempts.writeScripts(run),
      });
  assert(minimized.smallest, 'without a maximum size, every failing run may be the result');
  const smallest = await attempts.confirm(minimized.smallest);
  const { directory, count = { runs: 0, times: 0 } } = smallest;
  const run = attempts.focus(smallest.run);
  const steps = violationSentence(run, true);
  const sentence = count.runs > 0 ? `${steps} (${failureRateClause(count)})` : steps;
  const violation = mainViolation(run);
  const hasTriedEachFault = minimized.hasTriedEachFault && !attempts.wasCutShort;
  const faultNeed = violation && faultNeedText(run, violation, attempts.faultFree, hasTriedEachFault);
  const answer = { directory, run, violation, sentence, faultNeed };
  // The finding has the workload, so that it also fails in other versions of the store, and all its clients: a few clients might
  // only reach nodes that reject them, and the finding could never be valid.
  await saveAnswer(answer, findingOfRun(run, attempts.recordFaults(smallest.schedule), options.config, true));
  return { ...answer, smallest, cause: violationSteps(run, true), count };
}

async function explainFallback(
  original: FocusedRun,
  fallback: string | undefined,
  options: InexactOptions,
): Promise<InexactAnswer | undefined> {
  if (fallback === undefined) return undefined;
  options.onStep(`only another violation repeats, so the search follows it: ${singleLine(fallback)}`);
  const answer = await explainInexactRun(focused(original, fallback), { ...options, fallbacks: [] });
  return answer && { ...answer, fallback };
}

/** Tries schedules for the search, and remembers what the reruns have shown. */
class Attempts {
  faultFree: FaultFreeReruns = { runs: 0 };
  /** Whether the search ended during a try with other faults. */
  wasCutShort = false;
  #tries = defaultTries;
  /** How many reruns had each fallback, and not the wanted violation. */
  readonly #fallbackCounts = new Map<string, number>();
  readonly #original: FocusedRun;
  readonly #options: InexactOptions;
  readonly #faults: FaultRecording;
  /** Of several violations, any may come first in a rerun. */
  readonly #mayFailFast: boolean;
  readonly #isSimulated: boolean;

  constructor(original: FocusedRun, options: InexactOptions) {
    this.#original = original;
    this.#options = options;
    this.#faults = faultsOfViolation(original);
    this.#mayFailFast = signaturesIn(original).length <= 1;
    this.#isSimulated = traitsOf(original.plan.environment).isDeterministic;
  }

  /** Finds the run from which the search starts. */
  async reproduce(): Promise<Reproduction | undefined> {
    const whole = toSchedule(this.#faults);
    if (this.#original.plan.scenario !== undefined) {
      this.#tries = extendedTries;
      return this.attempt(whole, 'the scenario');
    }
    for (const schedule of [...likelySchedules(whole, spanOfViolation(this.#original)), whole]) {
      const failure = await this.attempt(schedule, faultCountText(schedule.injections));
      if (failure !== undefined) return failure;
    }
    // Some violations need the operations of the original run, and others just need more tries.
    for (const script of this.writeScripts(this.#original)) {
      const failure = await this.attempt({ ...whole, script }, 'the operations of the original run');
      if (failure !== undefined) return failure;
    }
    if (this.findFallback() !== undefined) return undefined;
    this.#tries = extendedTries;
    return this.attempt(whole, 'all faults again');
  }

  /** The fallback that has repeated most often. */
  findFallback(): string | undefined {
    return [...this.#fallbackCounts].toSorted(([, a], [, b]) => b - a)[0]?.[0];
  }

  async attempt(schedule: Schedule, step: string, stage?: Stage): Promise<Reproduction | undefined> {
    const { onStep, signal } = this.#options;
    const isScript = schedule.script !== undefined;
    const variant = await this.#saveVariant(schedule);
    if (isScript && !this.#isSimulated) return this.#attemptScript(variant, step);
    const rounds = isScript ? { tries: extendedTries } : { tries: this.#tries, failFast: this.#mayFailFast };
    const { failure, runs, misses } = await this.#retry(variant, { ...rounds, enough: 1 });
    if (runs > 0)
      onStep(`${step}: ${failure ? 'reproduced' : describeMisses(misses)} (${plural(runs, 'run')})`);
    if (failure !== undefined) return { ...failure, fromMs: spanOfViolation(this.#original).fromMs };
    for (const miss of misses) this.#countFallbacks(miss);
    if (stage === 'faults' && signal.aborted) this.wasCutShort = true;
    if (schedule.injections.length === 0)
      for (const miss of misses)
        this.faultFree = withRerun(this.faultFree, miss, mainViolation(this.#original) ?? {});
    return undefined;
  }

  /** Counts how often the result fails. */
  async confirm(result: Reproduction): Promise<Reproduction> {
    if (result.count !== undefined) return result;
    const { repeat } = this.#options;
    // If the run stopped at its violation, a rerun that went on would be the larger one.
    const endsEarly = this.#isSimulated || this.#original.verdict.partial;
    const failFast = this.#mayFailFast && endsEarly && result.schedule.script === undefined;
    // A simulated run repeats with its seed, so a few tries are enough.
    const rounds = this.#isSimulated
      ? { tries: Math.min(repeat, defaultTries), seed: result.run.plan.seed }
      : { tries: repeat };
    const count = await this.#retry(result, { ...rounds, failFast });
    return { ...(count.failure ?? result), count };
  }

  /** Only scripts with fewer operations than the original run. In real time, the last operation is always repeated. */
  writeScripts(run: TestRun): readonly FaultRecording[] {
    const found = mainViolation(this.focus(run))?.counterexample;
    if (found === undefined) return [];
    const maxOperations = sizeOf(this.#original.history).operations;
    return (this.#isSimulated ? [false, true] : [true])
      .flatMap((isRepeated) => writeLooseScript(run, found, isRepeated) ?? [])
      .filter(({ operations = [] }) => operations.length < maxOperations);
  }

  /** A rerun may lead with another kind of wrong result. */
  focus(run: TestRun): FocusedRun {
    const wanted = mainViolation(this.#original);
    return { ...run, focus: this.#original.focus ?? (wanted && isWrongResult(wanted) ? wanted : undefined) };
  }

  recordFaults(schedule: Schedule): FaultRecording {
    return withoutIdleTime(toRecording(schedule, this.#faults));
  }

  #countFallbacks(miss: Rerun): void {
    if (miss.outcome !== 'violation') return;
    for (const signature of this.#options.fallbacks ?? [])
      if (hasViolationOf(focused(this.#original, signature), miss.run))
        this.#fallbackCounts.set(signature, (this.#fallbackCounts.get(signature) ?? 0) + 1);
  }

  async #attemptScript(variant: Variant, step: string): Promise<Reproduction | undefined> {
    const { repeat, onStep } = this.#options;
    const count = await this.#retry(variant, {
      tries: repeat,
      maxMisses: Math.round(repeat * (1 - minScriptShare)),
    });
    const { failure, runs, times } = count;
    if (runs > 0) onStep(`${step}: reproduced in ${times} of ${plural(runs, 'run')}`);
    return failure && times >= minScriptShare * runs ? { ...failure, count } : undefined;
  }

  async #saveVariant(schedule: Schedule): Promise<Variant> {
    const { config, rerunner } = this.#options;
    const recording = schedule.script ?? this.recordFaults(schedule);
    if (this.#original.plan.scenario !== undefined) return { schedule, recording, config };
    const test = schedule.hasFewerClients ? withFewerClients(config, this.#original.plan) : config;
    return { schedule, recording, config: { ...test, faults: await rerunner.saveVariant(recording) } };
  }

  #retry(variant: Variant, rounds: Rounds): Promise<Tried> {
    const { rerunner } = this.#options;
    const { plan } = this.#original;
    return retry(variant, rounds, {
      rerunner,
      plan,
      hasViolation: (run) => hasViolationOf(this.#original, run),
    });
  }
}

function withFewerClients(config: SavedConfig, plan: PlanSummary): SavedConfig {
  const rate = Math.min(plan.rate, Math.max(10, Math.round(plan.rate / 4)));
  return { ...config, ...(plan.concurrency > clientNodes(plan).length && { concurrency: '1n' }), rate };
}
