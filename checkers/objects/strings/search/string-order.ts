// The beginning of a legal order of a string's operations.
//
// It has only the gets, and the writes that their results show. Any other write is replaced by a put before a get can see it, so the
// search does not try its positions. A write is *replaceable* if it can be inserted before the latest put. That is the case if it was
// invoked before the first completion of that put and of the operations after it.

import type { StringStep, StringSteps } from './string-steps.ts';

export interface StringOrder {
  /** The step that was placed last, and the order before it. */
  readonly last: Placed | undefined;
  /** The first completion of a get that is not placed. */
  readonly deadline: number;
  /** The completed steps that can still be placed, and were invoked before the deadline. In order of invocation. */
  readonly open: readonly StringStep[];
  /** The index of the first completed step that was invoked after the deadline. */
  readonly next: number;
  /** Writes that were invoked before this position are replaceable. */
  readonly replacesUntil: number;
  /** How many writes of each crashed group are placed. */
  readonly crashedUses: readonly number[];
  /** What the search charged for them. */
  readonly cost: number;
}

interface Placed {
  readonly step: StringStep;
  readonly before: Placed | undefined;
}

/** The empty order for the history from this position on. It ignores the gets that were invoked earlier. */
export function emptyOrder(steps: StringSteps, start: number): StringOrder {
  const earlier = steps.completed.filter(({ invokedAt }) => invokedAt < start);
  return withNextDeadline(steps, {
    last: undefined,
    deadline: start,
    open: earlier.filter(({ f, completedAt }) => f !== 'get' && completedAt > start),
    next: earlier.length,
    replacesUntil: -1,
    crashedUses: steps.crashedGroups.map(() => 0),
    cost: 0,
  });
}

/** Undefined if the step would pass one that is not replaceable. `replaces`: the string before the step does not matter. */
export function place(order: StringOrder, step: StringStep, replaces: boolean): StringOrder | undefined {
  const { deadline, next, crashedUses, cost } = order;
  if (step.invokedAt > deadline) return undefined;
  const replacesUntil = Math.min(replaces ? deadline : order.replacesUntil, step.completedAt);
  const open: StringStep[] = [];
  for (const other of order.open) {
    if (other === step) continue;
    if (other.completedAt > step.invokedAt) open.push(other);
    else if (other.invokedAt > replacesUntil) return undefined;
  }
  return { last: { step, before: order.last }, deadline, open, next, replacesUntil, crashedUses, cost };
}

/** Call after a get was placed. */
export function withNextDeadline({ completed }: StringSteps, order: StringOrder): StringOrder {
  const { last, replacesUntil, crashedUses, cost } = order;
  const open = [...order.open];
  let { next } = order;
  let deadline = Infinity;
  for (const { f, completedAt } of open) if (f === 'get') deadline = Math.min(deadline, completedAt);
  for (; next < completed.length && completed[next]!.invokedAt < deadline; next++) {
    const step = completed[next]!;
    open.push(step);
    if (step.f === 'get') deadline = Math.min(deadline, step.completedAt);
  }
  return { last, deadline, open, next, replacesUntil, crashedUses, cost };
}

/** Whether two orders that leave the same string have the same continuations, apart from their crashed writes. */
export function haveSameFuture(a: StringOrder, b: StringOrder): boolean {
  return (
    a.next === b.next &&
    a.open.length === b.open.length &&
    a.open.every(
      (step, i) =>
        step === b.open[i] && step.invokedAt < a.replacesUntil === step.invokedAt < b.replacesUntil,
    )
  );
}

/** The rows of an order that has all gets. Each missing write comes before the first put that can replace it, or at the end. */
export function rowsOf({ completed }: StringSteps, order: StringOrder): number[] {
  const placed: { readonly step: StringStep; readonly replacesUntil: number }[] = [];
  let replacesUntil = Infinity;
  for (let { last } = order; last !== undefined; last = last.before) {
    replacesUntil = Math.min(replacesUntil, last.step.completedAt);
    placed.push({ step: last.step, replacesUntil });
  }
  const shown = new Set(placed.map(({ step }) => step));
  const missing = completed.filter((step) => !shown.has(step));
  const rows: number[] = [];
  let next = 0;
  const insertMissing = (until: number): void => {
    while (next < missing.length && missing[next]!.invokedAt < until) rows.push(missing[next++]!.row);
  };
  for (const one of placed.reverse()) {
    if (one.step.f === 'put') insertMissing(one.replacesUntil);
    rows.push(one.step.row);
  }
  insertMissing(Infinity);
  return rows;
}
