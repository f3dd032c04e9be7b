// The counts that an operation can have found: between the sum of the changes that had certainly happened and the sum of those that
// may have happened, at some moment while it was open.

import { byCompletion, type CounterStep } from './counter-steps.ts';

export interface CountRange {
  least: number;
  most: number;
}

export interface RangeVisitor {
  /** Called for every step. */
  readonly onInvocation?: (step: CounterStep) => void;
  /** Called for the steps that found a count. Their own amount is not part of the range. */
  readonly onCompletion: (step: CounterStep, range: CountRange) => void;
}

/** Visits the events in the order of the history. `steps` is in order of invocation. */
export function visitRanges(steps: readonly CounterStep[], initial: number, visitor: RangeVisitor): void {
  const now: CountRange = { least: initial, most: initial };
  /** The range of each open step that found a count. It widens while changes begin. */
  const open = new Map<CounterStep, CountRange>();

  function invoke(step: CounterStep): void {
    visitor.onInvocation?.(step);
    if (step.amount > 0) now.most += step.amount;
    else now.least += step.amount;
    if (step.found !== undefined) open.set(step, { least: now.least, most: now.most });
    if (step.amount === 0) return;
    for (const range of open.values()) {
      range.most = Math.max(range.most, now.most);
      range.least = Math.min(range.least, now.least);
    }
  }

  function complete(step: CounterStep): void {
    const { amount } = step;
    if (amount > 0) now.least += amount;
    else now.most += amount;
    const range = open.get(step);
    if (range === undefined) return;
    open.delete(step);
    if (amount > 0) range.most -= amount;
    else range.least -= amount;
    visitor.onCompletion(step, range);
  }

  let next = 0;
  for (const step of byCompletion(steps)) {
    while (next < steps.length && steps[next]!.invokedAt < step.completedAt) invoke(steps[next++]!);
    complete(step);
  }
}

export function isInRange(count: number | undefined, { least, most }: CountRange): boolean {
  return count !== undefined && count >= least && count <= most;
}
