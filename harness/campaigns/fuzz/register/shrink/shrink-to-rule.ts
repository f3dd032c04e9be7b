// A violation can need a hundred operations to become visible to clients, although a rule of Raft was broken earlier by a few
// operations. In that case the broken rule is reported, because it is the cause.

import type { SavedTrial } from '../../corpus.ts';
import { sizeOf } from '../trial/explicit-trial.ts';
import { type ShrinkOptions, type Shrunk, shrinkTrial } from './shrink.ts';

/** Longer scenarios are hard to follow. */
const maxOperations = 12;
/** Share of the time budget for the original finding. */
const firstShare = 0.7;

export interface ShrinkToRuleOptions extends Pick<ShrinkOptions, 'onBetter'> {
  /** Elapsed share of the time budget, from 0 to 1. */
  readonly elapsed: () => number;
}

export interface ShrunkToRule extends Shrunk {
  /** The original finding, if another finding replaces it. */
  readonly ledTo?: Shrunk;
}

/** Throws like {@link shrinkTrial}. */
export async function shrinkToRule(
  kept: SavedTrial,
  { elapsed, onBetter }: ShrinkToRuleOptions,
): Promise<ShrunkToRule> {
  const options = (share: number): ShrinkOptions => ({
    isOver: () => elapsed() >= share,
    ...(onBetter && { onBetter }),
  });
  const first = await shrinkTrial(kept, options(kept.finding.kind === 'invariant' ? 1 : firstShare));
  if (sizeOf(first.scenario).operations <= maxOperations || elapsed() >= 1) return first;
  const { trial, scenario, rule } = first;
  const again = { ...kept, trial, scenario, finding: rule ?? first.finding };
  const second = await shrinkTrial(again, options(1));
  if (rule === undefined) return second;
  return sizeOf(second.scenario).operations < sizeOf(first.scenario).operations
    ? { ...second, ledTo: first }
    : first;
}
