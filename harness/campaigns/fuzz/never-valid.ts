// Why a campaign with a last seed can never be valid. An open range may draw anything.

import { plural } from '../../../checkers/plural.ts';
import type { FuzzPlan } from './fuzz-plan.ts';
import type { TrialSource } from './fuzz-target.ts';
import { faultOf } from './store/search-space.ts';
import type { CampaignPlan } from './trial-line.ts';
import { allTrials } from './trial-schedule.ts';

/** More seeds than this draw every named fault. */
const maxDrawnSeeds = 50;

/** `extraTrials` is an upper bound for the trials of the opening and the corpus. */
export function whyTooFewTrials(
  { firstSeed, lastSeed, minTrials }: FuzzPlan,
  extraTrials: number,
): readonly string[] {
  const maxTrials = lastSeed - firstSeed + 1 + extraTrials;
  if (maxTrials >= minTrials) return [];
  return [
    `fuzzing has at most ${plural(maxTrials, 'trial')}, but ${minTrials} must reach a verdict; add seeds, or lower --min-trials`,
  ];
}

/** The trials are known once the store is measured. A shard knows only its own. */
export function whyCampaignNeverValid(
  plan: FuzzPlan,
  { goals }: Pick<CampaignPlan, 'goals'>,
  source: TrialSource,
): readonly string[] {
  if (plan.shard.count > 1) return [];
  const { first, opening = [], corpus } = source;
  const tooFew = whyTooFewTrials(plan, Number(first !== undefined) + opening.length + corpus.length);
  if (goals.length === 0 || plan.lastSeed - plan.firstSeed >= maxDrawnSeeds) return tooFew;
  const drawn = allTrials(source, plan).flatMap(({ faults = [] }) => faults);
  const undrawn = goals.map(({ name }) => name).filter((name) => !drawn.includes(faultOf(name)));
  return undrawn.length === 0
    ? tooFew
    : [...tooFew, `no trial has ${undrawn.join(', ')}; add seeds, or change --nemesis`];
}
