// The order of a campaign's trials: the corpus, the opening, and then one for each seed.

import type { FuzzPlan } from './fuzz-plan.ts';
import type { PlannedTrial, TrialSource } from './fuzz-target.ts';

/** What the time limit leaves out. */
export interface LeftOut {
  /** The first seed of the range that did not run, if there is one. */
  readonly seed: number | undefined;
  /** The trials up to the end of the opening, divided into those that have finished and the others. */
  readonly finished: readonly PlannedTrial[];
  readonly waiting: readonly PlannedTrial[];
}

export type Seeds = Pick<FuzzPlan, 'firstSeed' | 'lastSeed' | 'shard'>;

export interface Scheduled {
  readonly trial: PlannedTrial;
  readonly isFromCorpus: boolean;
  /** It is the trial of a seed in the campaign's range. */
  readonly isDrawn?: true;
}

/** Enough to draw each named fault, unless only a larger cluster has its target. */
const maxEarlySeeds = 12;

function keyOf({ seed, features }: PlannedTrial): string {
  return JSON.stringify([seed, features.toSorted()]);
}

/**
 * This shard's trials up to the end of the opening. A campaign must show what the user named, so the seeds that draw the rest of that
 * come before the opening, which may use up the time.
 */
export function scheduleHead(
  source: TrialSource,
  { firstSeed, lastSeed, shard: { index, count } }: Seeds,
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
export function allTrials(source: TrialSource, plan: Seeds): readonly PlannedTrial[] {
  const { head, nextSeed } = scheduleHead(source, plan);
  return [...schedule(source, plan, head, nextSeed)].map(({ trial }) => trial);
}

export function* schedule(
  source: TrialSource,
  { lastSeed, shard: { count } }: Seeds,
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
export function leftOut(
  head: readonly Scheduled[],
  unfinished: readonly Scheduled[],
  nextSeed: number | undefined,
  { lastSeed }: Seeds,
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
