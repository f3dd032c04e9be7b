// Runs a campaign's trials until the seeds or the time are used up. Trials are reported in the order in which they were drawn, except
// that a deferred one runs again after the opening.

import pMap from 'p-map';
import type { Campaign } from './campaign.ts';
import { FailedStarts } from './failed-starts.ts';
import type { FuzzPlan } from './fuzz-plan.ts';
import type { ObserveTrial, PlannedTrial, TrialResult, TrialSource } from './fuzz-target.ts';
import { missingVerdict } from './trial-checklist.ts';
import { newViolationsOf, type TrialLine, violationsOf } from './trial-line.ts';
import { TrialQueue } from './trial-queue.ts';
import type { LeftOut, Scheduled } from './trial-schedule.ts';

export interface LoopHooks {
  readonly signal: AbortSignal;
  readonly observe: ObserveTrial;
  /** Called when the time is up, before each trial. If it returns true, that trial starts nevertheless. */
  readonly needsMore?: () => boolean;
  readonly deadline?: AbortSignal;
  /** Called before each trial up to the end of the opening. If it returns true, that trial ignores the time, unless the campaign has failed. */
  readonly finishesOpening?: () => boolean;
  /** Called at the end, if the time limit has left anything out. */
  readonly onTimeUp?: (left: LeftOut) => void;
  readonly onDeferred?: (trial: PlannedTrial) => void;
  /** Marks the violations that the configuration accepts. */
  readonly withAcceptance: (line: TrialLine) => TrialLine;
  /** Called in order, for each trial that counts. */
  readonly record: (trial: TrialResult, line: TrialLine, isFromCorpus: boolean) => Promise<void>;
  /** Called for a trial that `signal` stopped before it had a verdict. It does not count. */
  readonly onInterrupted?: (trial: TrialResult) => Promise<void>;
}

type LoopPlan = Pick<FuzzPlan, 'firstSeed' | 'lastSeed' | 'shard' | 'jobs' | 'timeLimitMs' | 'untilFailure'>;

type Ending = NonNullable<Campaign['ended']>;

function newSignatures(line: TrialLine): readonly string[] {
  return newViolationsOf(line).map(({ signature }) => signature);
}

/** If a trial throws, the others are stopped and their violations recorded first. */
export async function fuzz(source: TrialSource, plan: LoopPlan, hooks: LoopHooks): Promise<Ending> {
  const { signal, observe, needsMore, onTimeUp, withAcceptance, record, onInterrupted } = hooks;
  const lastStartMs = performance.now() + plan.timeLimitMs;
  const enough = new AbortController();
  const stop = AbortSignal.any([signal, enough.signal]);
  let totalTrials = 0;
  const starts = new FailedStarts(source.didNotStart === true);
  const errors: unknown[] = [];
  const found = new Set<string>();
  /** A trial that ends the campaign has finished. Saving it takes seconds, in which no other should start. */
  let isDecided = false;
  let hasFailed = false;
  const endsCampaign = (line: TrialLine): boolean =>
    plan.untilFailure && (line.finding?.kind === 'harness' || newSignatures(line).length > 0);
  let ended: Campaign['ended'];
  const ignoresTime = (scheduled: Scheduled): boolean =>
    queue.isInOpening(scheduled) && !hasFailed && hooks.finishesOpening?.() === true;
  const queue: TrialQueue = new TrialQueue(source, plan, {
    hasEnded: () => stop.aborted || isDecided,
    isTimeUp: (next) => performance.now() > lastStartMs && !ignoresTime(next) && needsMore?.() !== true,
    hasFailed: () => hasFailed,
  });
  const run = async (scheduled: Scheduled) => {
    using observer = observe(scheduled.trial);
    try {
      const { trial } = scheduled;
      const deferral = queue.deferralFor(scheduled);
      const deadline = ignoresTime(scheduled) ? undefined : hooks.deadline;
      const finished = await trial.run({ signal: stop, deadline, observer, deferral });
      if (finished.isDeferred === true && !stop.aborted) {
        await finished[Symbol.asyncDispose]();
        queue.defer(scheduled);
        hooks.onDeferred?.(trial);
        return undefined;
      }
      const results = [finished, ...(finished.reruns ?? [])].map((result) => ({
        result,
        line: withAcceptance(result.line),
      }));
      for (const { line } of results) observer.onChecked(line);
      isDecided ||= results.some(({ line }) => endsCampaign(line));
      hasFailed ||= results.some(({ line }) => newSignatures(line).length > 0);
      return { ...scheduled, finished, results, wasCut: stop.aborted };
    } catch (error) {
      errors.push(error);
      enough.abort();
      return undefined;
    }
  };
  async function* runAll() {
    yield* inDrawnOrder(queue.takeAll(), plan.jobs, run);
    // The last trials may have been deferred after the queue had run out.
    yield* inDrawnOrder(queue.takeDeferred(), plan.jobs, run);
  }
  const count = (line: TrialLine, isFromCorpus: boolean): void => {
    for (const signature of newSignatures(line)) found.add(signature);
    starts.add(line, isFromCorpus);
    if (starts.isHopeless) ended ??= 'cannot-start';
    else if (endsCampaign(line)) ended = 'failure';
    if (ended !== undefined) enough.abort();
  };
  try {
    for await (const ran of runAll()) {
      if (ran === undefined) continue;
      const { isFromCorpus, results, wasCut } = ran;
      await using _ = ran.finished;
      const lines = results.map(({ line }) => line);
      // A finding has been announced, so it counts even if the campaign has ended.
      const isNews = lines.flatMap(newSignatures).some((signature) => !found.has(signature));
      const isUnfinished = wasCut && lines.every(isVoid);
      if (isUnfinished && signal.aborted) await onInterrupted?.(ran.finished);
      if ((ended !== undefined && !isNews) || isUnfinished) continue;
      queue.count(ran, ran.finished.line.isCutOff === true);
      totalTrials += results.length;
      const isLast = queue.isFinished && !wasCut;
      for (const { result, line } of results) {
        await record(result, isLast && line === lines.at(-1) ? { ...line, totalTrials } : line, isFromCorpus);
        count(line, isFromCorpus);
      }
    }
  } finally {
    enough.abort();
  }
  if (errors.length > 0) throw errors[0];
  const left = queue.leftOut();
  if (left !== undefined) onTimeUp?.(left);
  if (!signal.aborted && (queue.hasGivenUp || source.isNeverValid?.() === true)) ended ??= 'never-valid';
  return ended ?? (queue.isFinished ? 'finished' : 'interrupted');
}

/** An interrupted trial counts if it has found a violation, or had already reached its verdict. */
function isVoid(line: TrialLine): boolean {
  return violationsOf(line).length === 0 && missingVerdict(line) !== undefined;
}

/**
 * The results of trials that run concurrently. `pMapIterable` would take trials ahead of time, but only when a job is free can the queue
 * tell whether the next one may still start.
 */
async function* inDrawnOrder<Result>(
  trials: Iterable<Scheduled>,
  concurrency: number,
  run: (scheduled: Scheduled) => Promise<Result>,
): AsyncGenerator<Result> {
  const results = new ReadableStream<Promise<Result>>({
    async start(started) {
      const start = async (scheduled: Scheduled): Promise<void> => {
        const result = run(scheduled);
        started.enqueue(result);
        await result;
      };
      await pMap(trials, start, { concurrency });
      started.close();
    },
  });
  for await (const result of results) yield await result;
}
