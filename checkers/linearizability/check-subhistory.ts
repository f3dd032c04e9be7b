// Checks one subhistory in one round of effort and measures the cost. The calling thread and worker threads both use
// it.

import { isTooLarge } from '../budget/heap-limit.ts';
import type { Budget, GaveUp } from '../checker.ts';
import type { Model } from '../model.ts';
import type { KeyDecision, Limits } from './algorithm.ts';
import { algorithmsFor, decideKey } from './portfolio.ts';
import type { Subhistory } from './subhistory.ts';

export interface SubhistoryResult extends KeyDecision {
  readonly ms: number;
  /** The maximum number of bytes that the search reported to the budget. */
  readonly bytes: number;
  /**
   * Why there is no decision, if neither the budget nor the configuration limit is the reason. A clause that fits after the
   * key and a colon.
   */
  readonly why?: string | undefined;
}

/** `configurations` is the limit for each algorithm in this turn. */
export interface Effort extends Limits {
  /** The only algorithm to use. Absent: all of them. */
  readonly algorithm?: string | undefined;
}

/** The valid values of `algorithm` for a model, in the order in which the algorithms are tried. */
export function algorithmNames(model: Pick<Model<unknown>, 'type'>): string[] {
  return [...new Set(algorithmsFor(model).map(({ name }) => name))];
}

/**
 * Throws if the model throws, or if an algorithm returns an illegal order. Running out of memory is reported in the result.
 */
export function checkSubhistory<State>(subhistory: Subhistory<State>, effort: Effort): SubhistoryResult {
  const { configurations = Infinity, configurationsPerEvent = 0, algorithm } = effort;
  const started = performance.now();
  let bytes = 0;
  const budget: Budget = {
    giveUp(usedBytes) {
      bytes = Math.max(bytes, usedBytes);
      return effort.budget.giveUp(usedBytes);
    },
  };
  // No object spread in code that runs for each subhistory: it takes longer than checking a few operations.
  const toResult = (keyResult: KeyDecision, why?: string): SubhistoryResult => ({
    decision: keyResult.decision,
    algorithm: keyResult.algorithm,
    configurations: keyResult.configurations,
    bytes,
    ms: performance.now() - started,
    why,
  });
  const undecided = (cause: GaveUp | 'limit', why?: string): SubhistoryResult => {
    const decision = { validity: 'unknown', cause, bytes, configurations: 0 } as const;
    return toResult({ decision, algorithm: algorithm ?? 'none', configurations: 0 }, why);
  };
  const cause = budget.giveUp(0);
  if (cause !== undefined) return undecided(cause);
  const all = algorithmsFor(subhistory.model);
  const chosen =
    algorithm === undefined ? all : all.filter((one) => one.name === algorithm && one.applies(subhistory));
  if (chosen.length === 0) return undecided('limit', `${algorithm} does not apply`);
  try {
    return toResult(decideKey(subhistory, { budget, configurations, configurationsPerEvent }, chosen));
  } catch (error) {
    if (!isTooLarge(error)) throw error;
    return undecided('memory', `hit a memory limit (${(error as Error).message})`);
  }
}
