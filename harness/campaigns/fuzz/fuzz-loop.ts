// Runs a campaign's trials until the seeds or the time are used up. Trials are reported in the order in which they were drawn, except
// that a deferred one runs again after the opening.

import { mapConcurrently } from '../../core/workers/concurrently.ts';
import type { Campaign } from './campaign.ts';
import { FailedStarts } from './failed-starts.ts';
import type { FuzzPlan } from './fuzz-plan.ts';
import type { ObserveTrial, PlannedTrial, TrialResult, TrialSource } from './fuzz-target.ts';
import { missingVerdict } from './trial-checklist.ts';
import { newViolationsOf, type TrialLine, violationsOf } from './trial-line.ts';
import { type LeftOut, leftOut, type Scheduled, schedule, scheduleHead } from './trial-schedule.ts';

export interface LoopHooks {
  readonly signal: AbortSignal;
  readonly observe: ObserveTrial;
  /** Called when the time is up, before each trial. If it returns true, that trial starts nevertheless. */
  readonly needsMore?: () => boolean;
  readonly deadline?: AbortSignal;
  /** Called at the end, if the time limit has left anything out. */
  readonly onTimeUp?: (left: LeftOut) => void;
  readonly onDeferred?: (trial: PlannedTrial) => void;
  /** Called at the end, for each deferred trial that the campaign has not settled. */
  readonly onUnsettled?: (trial: PlannedTrial) => void;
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
  const { signal, observe, needsMore, deadline, onTimeUp, withAcceptance, record, onInterrupted } = hooks;
  const lastStartMs = performance.now() + plan.timeLimitMs;
  const enough = new AbortController();
  const stop = AbortSignal.any([signal, enough.signal]);
  const counts = { skipped: 0, started: 0, recorded: 0, reruns: 0 };
  const starts = new FailedStarts(source.didNotStart === true);
  const errors: unknown[] = [];
  const found = new Set<string>();
  let [isExhausted, hasGivenUp] = [false, false];
  /** A trial that ends the campaign has finished. Saving it takes seconds, in which no other should start. */
  let isDecided = false;
  const endsCampaign = (line: TrialLine): boolean =>
    plan.untilFailure && (line.finding?.kind === 'harness' || newSignatures(line).length > 0);
  let ended: Campaign['ended'];
  const { head, nextSeed } = scheduleHead(source, plan);
  const cutOff: Scheduled[] = [];
  const unstarted: Scheduled[] = [];
  const deferred: Scheduled[] = [];
  const unsettled = new Set<PlannedTrial>();
  /** The campaign has no verdict without them, so they start even if its time is up. */
  function* takeDeferred(): Generator<Scheduled> {
    while (deferred.length > 0) {
      if (stop.aborted || isDecided) return;
      yield deferred.shift() as Scheduled;
    }
  }
  function* remaining(): Generator<Scheduled> {
    for (const scheduled of schedule(source, plan, head, nextSeed)) {
      if (!head.includes(scheduled)) yield* takeDeferred();
      const hasEnded = scheduled.trial === source.first;
      if ((stop.aborted || isDecided) && !hasEnded) return;
      // A saved finding must still get its chance to fail.
      hasGivenUp = !hasEnded && !scheduled.isFromCorpus && source.isNeverValid?.() === true;
      if (hasGivenUp) return;
      if (scheduled.trial.isNeeded?.() === false) {
        counts.skipped++;
        continue;
      }
      if (performance.now() > lastStartMs && !hasEnded && needsMore?.() !== true) {
        unstarted.push(scheduled, ...head.slice(counts.skipped + counts.started + 1));
        break;
      }
      counts.started++;
      yield scheduled;
    }
    isExhausted = true;
  }
  const run = async (scheduled: Scheduled) => {
    using observer = observe(scheduled.trial);
    try {
      const { trial, wasDeferred = false } = scheduled;
      const finished = await trial.run({
        signal: stop,
        deadline,
        observer,
        mayDefer: !wasDeferred,
        wasDeferred,
      });
      if (finished.isDeferred === true && !stop.aborted) {
        await finished[Symbol.asyncDispose]();
        deferred.push({ ...scheduled, wasDeferred: true });
        unsettled.add(trial);
        hooks.onDeferred?.(trial);
        return undefined;
      }
      const results = [finished, ...(finished.reruns ?? [])].map((result) => ({
        result,
        line: withAcceptance(result.line),
      }));
      for (const { line } of results) observer.onChecked(line);
      isDecided ||= results.some(({ line }) => endsCampaign(line));
      return { ...scheduled, finished, results, wasCut: stop.aborted };
    } catch (error) {
      errors.push(error);
      enough.abort();
      return undefined;
    }
  };
  async function* runAll() {
    yield* mapConcurrently(remaining(), plan.jobs, run);
    yield* mapConcurrently(takeDeferred(), plan.jobs, run);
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
      if (ran.finished.line.isCutOff === true) cutOff.push(ran);
      unsettled.delete(ran.trial);
      counts.recorded++;
      counts.reruns += results.length - 1;
      const totalTrials = counts.recorded + counts.reruns;
      const isLast = isExhausted && !wasCut && counts.recorded === counts.started;
      for (const { result, line } of results) {
        await record(result, isLast && line === lines.at(-1) ? { ...line, totalTrials } : line, isFromCorpus);
        count(line, isFromCorpus);
      }
    }
  } finally {
    enough.abort();
  }
  if (errors.length > 0) throw errors[0];
  for (const trial of unsettled) hooks.onUnsettled?.(trial);
  const unfinished = [...cutOff, ...unstarted];
  if (unfinished.length > 0)
    onTimeUp?.(leftOut(head, unfinished, unstarted.length > 0 ? nextSeed : undefined, plan));
  if (!signal.aborted && (hasGivenUp || source.isNeverValid?.() === true)) ended ??= 'never-valid';
  return ended ?? (isExhausted && counts.recorded === counts.started ? 'finished' : 'interrupted');
}

/** An interrupted trial counts if it has found a violation, or had already reached its verdict. */
function isVoid(line: TrialLine): boolean {
  return violationsOf(line).length === 0 && missingVerdict(line) !== undefined;
}
