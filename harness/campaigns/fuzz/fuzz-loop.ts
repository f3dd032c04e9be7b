// Runs the corpus, the opening and then one trial for each seed, until the seeds or the time are used up. Trials are reported in the
// order in which they were drawn.

import { mapConcurrently } from '../../core/workers/concurrently.ts';
import type { Campaign } from './campaign.ts';
import { FailedStarts } from './failed-starts.ts';
import type { FuzzPlan } from './fuzz-plan.ts';
import type { ObserveTrial, PlannedTrial, TrialResult, TrialSource } from './fuzz-target.ts';
import { missingVerdict } from './trial-checklist.ts';
import { newViolationsOf, type TrialLine, violationsOf } from './trial-line.ts';

export interface LoopHooks {
  readonly signal: AbortSignal;
  readonly observe: ObserveTrial;
  /** Called when the time is up, before each trial. If it returns true, that trial starts nevertheless. */
  readonly needsMore?: () => boolean;
  readonly deadline?: AbortSignal;
  /** Called at the end, if the time limit has left anything out. */
  readonly onTimeUp?: (left: LeftOut) => void;
  /** Marks the violations that the configuration accepts. */
  readonly withAcceptance: (line: TrialLine) => TrialLine;
  /** Called in order, for each trial that counts. */
  readonly record: (trial: TrialResult, line: TrialLine, isFromCorpus: boolean) => Promise<void>;
  /** Called for a trial that `signal` stopped before it had a verdict. It does not count. */
  readonly onInterrupted?: (trial: TrialResult) => Promise<void>;
}

/** What the time limit leaves out. */
export interface LeftOut {
  /** The first seed of the range that did not run, if there is one. */
  readonly seed: number | undefined;
  /** The trials up to the end of the opening, divided into those that have finished and the others. */
  readonly finished: readonly PlannedTrial[];
  readonly waiting: readonly PlannedTrial[];
}

type LoopPlan = Pick<FuzzPlan, 'firstSeed' | 'lastSeed' | 'shard' | 'jobs' | 'timeLimitMs' | 'untilFailure'>;

interface Scheduled {
  readonly trial: PlannedTrial;
  readonly isFromCorpus: boolean;
  /** It is the trial of a seed in the campaign's range. */
  readonly isDrawn?: true;
}

/** Enough to draw each named fault, unless only a larger cluster has its target. */
const maxEarlySeeds = 12;

type Ending = NonNullable<Campaign['ended']>;

function newSignatures(line: TrialLine): readonly string[] {
  return newViolationsOf(line).map(({ signature }) => signature);
}

/** If a trial throws, the others are stopped and their violations recorded first. */
export async function fuzz(
  source: TrialSource,
  plan: LoopPlan,
  { signal, observe, needsMore, deadline, onTimeUp, withAcceptance, record, onInterrupted }: LoopHooks,
): Promise<Ending> {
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
  const [cutOff, unstarted]: [Scheduled[], Scheduled[]] = [[], []];
  function* remaining(): Generator<Scheduled> {
    for (const scheduled of schedule(source, plan, head, nextSeed)) {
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
      const finished = await scheduled.trial.run({ signal: stop, deadline, observer });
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
  const count = (line: TrialLine, isFromCorpus: boolean): void => {
    for (const signature of newSignatures(line)) found.add(signature);
    starts.add(line, isFromCorpus);
    if (starts.isHopeless) ended ??= 'cannot-start';
    else if (endsCampaign(line)) ended = 'failure';
    if (ended !== undefined) enough.abort();
  };
  try {
    for await (const ran of mapConcurrently(remaining(), plan.jobs, run)) {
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

function keyOf({ seed, features }: PlannedTrial): string {
  return JSON.stringify([seed, features.toSorted()]);
}

/**
 * This shard's trials up to the end of the opening. A campaign must show what the user named, so the seeds that draw the rest of that
 * come before the opening, which may use up the time.
 */
function scheduleHead(
  source: TrialSource,
  { firstSeed, lastSeed, shard: { index, count } }: LoopPlan,
): { readonly head: readonly Scheduled[]; readonly nextSeed: number } {
  const { first, corpus, opening = [] } = source;
  const saved = new Set(corpus.map(keyOf));
  const head: Scheduled[] = [
    ...(first ? [{ trial: first, isFromCorpus: saved.has(keyOf(first)) }] : []),
    ...corpus
      .filter((trial, i) => i % count === index - 1 && keyOf(trial) !== (first && keyOf(first)))
      .map((trial) => ({ trial, isFromCorpus: true })),
  ];
  let nextSeed = firstSeed + index - 1;
  const lastEarlySeed = Math.min(lastSeed, nextSeed + (maxEarlySeeds - 1) * count);
  const without = (names: readonly string[], trial: PlannedTrial | undefined): readonly string[] =>
    names.filter((name) => ![...(trial?.faults ?? []), ...(trial?.features ?? [])].includes(name));
  for (
    let unopened = without(source.unopened ?? [], first);
    unopened.length > 0 && nextSeed <= lastEarlySeed;
    nextSeed += count
  ) {
    const trial = source.draw(nextSeed);
    unopened = without(unopened, trial);
    if (!head.some((each) => keyOf(each.trial) === keyOf(trial)))
      head.push({ trial, isFromCorpus: false, isDrawn: true });
  }
  const unsaved = opening.filter((trial) => !saved.has(keyOf(trial)));
  return { head: [...head, ...unsaved.map((trial) => ({ trial, isFromCorpus: false }))], nextSeed };
}

/** The plan must have a last seed. */
export function allTrials(source: TrialSource, plan: LoopPlan): readonly PlannedTrial[] {
  const { head, nextSeed } = scheduleHead(source, plan);
  return [...schedule(source, plan, head, nextSeed)].map(({ trial }) => trial);
}

function* schedule(
  source: TrialSource,
  { lastSeed, shard: { count } }: LoopPlan,
  head: readonly Scheduled[],
  nextSeed: number,
): Generator<Scheduled> {
  const tried = new Set(head.map(({ trial }) => keyOf(trial)));
  yield* head;
  for (let seed = nextSeed; seed <= lastSeed; seed += count) {
    const trial = source.draw(seed);
    if (!tried.has(keyOf(trial))) yield { trial, isFromCorpus: false, isDrawn: true };
  }
}

/** `unfinished` are the trials that were cut off, and then those that did not start. */
function leftOut(
  head: readonly Scheduled[],
  unfinished: readonly Scheduled[],
  nextSeed: number | undefined,
  { lastSeed }: LoopPlan,
): LeftOut {
  const seed = unfinished.find(({ isDrawn }) => isDrawn)?.trial.seed ?? nextSeed;
  const isUnfinished = (trial: PlannedTrial): boolean => unfinished.some((each) => each.trial === trial);
  const trials = head.map(({ trial }) => trial);
  return {
    seed: seed !== undefined && seed <= lastSeed ? seed : undefined,
    finished: trials.filter((trial) => !isUnfinished(trial)),
    waiting: trials.filter((trial) => isUnfinished(trial) && trial.isNeeded?.() !== false),
  };
}
