// The operations on a counter as numbers, for the algorithms that check it without its model.

import type { Operation } from '../../history/operation.ts';
import type { Subhistory } from '../../linearizability/subhistory.ts';
import { amountOf, countRead, isInteger } from './amount.ts';

export interface CounterStep {
  readonly row: number;
  readonly invokedAt: number;
  /** Infinity if the outcome is unknown. */
  readonly completedAt: number;
  /** 0 for a read. */
  readonly amount: number;
  /** The count that the operation found, if its result shows it. NaN if a read returned something other than a count. */
  readonly found: number | undefined;
}

/** In order of invocation, without the reads that have no result. */
export function counterSteps(operations: readonly Operation[]): CounterStep[] {
  const steps: CounterStep[] = [];
  for (const [row, operation] of operations.entries()) {
    const { call, result, invokedAt, completedAt } = operation;
    if (call.f === 'read' && result === undefined) continue;
    const amount = result?.mismatch === true ? 0 : (amountOf(call) ?? 0);
    steps.push({ row, invokedAt, completedAt, amount, found: countFound(operation) });
  }
  return steps;
}

function countFound({ call, result }: Operation): number | undefined {
  if (result === undefined || result.mismatch === true) return undefined;
  if (call.f !== 'read') return isInteger(result.value) ? result.value - (amountOf(call) ?? 0) : undefined;
  const count = countRead(result);
  return isInteger(count) ? count : NaN;
}

/** Whether no sum of the amounts is rounded. Otherwise the count depends on their order. */
export function hasExactSums<State>(subhistory: Subhistory<State>): boolean {
  let sum = Math.abs(subhistory.model.init() as number);
  for (const { call } of subhistory.operations()) sum += Math.abs(amountOf(call) ?? 0);
  return isInteger(sum);
}

/** The completed steps in order of completion. */
export function byCompletion<Step extends CounterStep>(steps: readonly Step[]): Step[] {
  return steps
    .filter(({ completedAt }) => completedAt !== Infinity)
    .sort((a, b) => a.completedAt - b.completedAt);
}
