// Shrinks a history that is not linearizable to a few operations that are not linearizable either. The result ends
// with the earliest completion that leaves no order, starts as late as possible, and is minimal: no operation can be
// removed.

import { type Budget, withDeadline } from '../../checker.ts';
import type { RegisterShape } from '../../counterexample.ts';
import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import type { Invalid, Limits, Start } from '../algorithm.ts';
import { fromAnyState } from '../any-state.ts';
import { algorithmsFor, decideKey } from '../portfolio.ts';
import { type Subhistory, subhistoryOf } from '../subhistory.ts';
import { directContradiction } from './direct-contradiction.ts';
import { type Refusal, refusalsOf } from './refuted-answer.ts';
import { prefix, removable, suffix } from './subhistories.ts';

export interface Shrunk {
  /** Sorted by invocation, as recorded. They are not linearizable from `start`. */
  readonly operations: readonly Operation[];
  /** The operation whose completion made a legal order impossible. */
  readonly culprit: Operation;
  /** `any`: there is no order from any initial state. */
  readonly start: Start;
  readonly shape: RegisterShape;
  /**
   * Set if the operations are too many to read: the reasons that refute the culprit's answer in every order of the
   * others. Empty if no such reason is known.
   */
  readonly refusals?: readonly Refusal[];
}

/** Configuration limit of one check while shrinking. An undecided subset counts as linearizable. */
const CONFIGURATIONS = 200_000;
/** A larger counterexample is explained by the reasons that refute the culprit's answer, if there are any. */
const READABLE = 8;
/** Time for shrinking the counterexample before these reasons are searched for. */
const TIMEOUT_MS = 2000;
/** The operations of a larger counterexample are not shown. */
const LISTED = 64;
/** In a shorter history, the first violation is located even if the time is up. */
const LONG = 10_000;

/** Whether the operations certainly have no order from `start`. */
type IsBad = (operations: readonly Operation[], start: Start) => boolean;

/**
 * Shrinks a subhistory that is not linearizable. Returns the intermediate result if the budget runs out.
 */
export function shrink<State>(subhistory: Subhistory<State>, decision: Invalid, budget: Budget): Shrunk {
  const { model } = subhistory;
  // If the history was slow to decide, most of its subsets are just as slow.
  const limits = { budget, configurations: CONFIGURATIONS + 2 * decision.configurations };
  const operations = subhistory.operations();
  const direct = algorithmsFor(model).find((one) => one.isInvalidAt !== undefined && one.applies(subhistory));
  const isBad = isBadWithin(model, limits);
  if (
    direct !== undefined &&
    model.type?.removable !== undefined &&
    model.move === undefined &&
    operations.length >= LONG
  ) {
    // A prefix of a long backlog cannot be shrunk: its open operations may have taken any of the values that are left.
    const few = withoutRemovable(model, operations, (some) => isBad(some, 'initial'), budget);
    if (few.length < LONG)
      return shrink(subhistoryOf(model, few), { validity: 'invalid', configurations: 0 }, budget);
  }
  const isBadAt = (end: number): boolean =>
    (operations.length < LONG || budget.giveUp(0) === undefined) &&
    (direct?.isInvalidAt?.(subhistory, end) ?? isBad(prefix(model, operations, end), 'initial'));
  const end = earliestBadEnd(operations, isBadAt, decision);
  const culprit = operations.find(({ completedAt }) => completedAt === end) as Operation;
  const known = prefix(model, operations, end);
  const contradiction = directContradiction(model, known, culprit);
  if (contradiction !== undefined) return { ...contradiction, culprit };

  if (known.length > LISTED && budget.giveUp(0) !== undefined)
    return { operations: known, culprit, start: 'initial', shape: 'other', refusals: [] };
  const patient = { ...limits, budget: withDeadline(TIMEOUT_MS, budget) };
  const few = shrunk(model, known, { operations, culprit }, patient);
  if (few.operations.length <= READABLE) return few;
  const refusals = refusalsOf(model, known, culprit, limits);
  if (refusals === undefined && few.operations.length <= LISTED) return few;
  return { ...few, refusals: refusals ?? [] };
}

export function isBadWithin<State>(model: Model<State>, limits: Limits): IsBad {
  return (some, start) => {
    if (limits.budget.giveUp(0) !== undefined) return false;
    const from = start === 'any' ? fromAnyState(model) : model;
    if (from === undefined) return false;
    return decideKey(subhistoryOf<unknown>(from, some), limits).decision.validity === 'invalid';
  };
}

/**
 * The position of the earliest completion up to which the operations are not linearizable, or of a later one if time
 * runs out.
 */
function earliestBadEnd(
  operations: readonly Operation[],
  isBadAt: (end: number) => boolean,
  { reached = 0, by = Infinity, near = 0 }: Partial<Invalid>,
): number {
  const all = new Float64Array(operations.length);
  let count = 0;
  let last: Operation | undefined;
  // A loop, because there may be a million operations.
  for (const operation of operations) {
    const { invokedAt, completedAt } = operation;
    if (completedAt !== Infinity && completedAt >= reached && completedAt <= by) all[count++] = completedAt;
    if (invokedAt === near) last = operation;
  }
  const ends = all.subarray(0, count).sort();
  const guess = ends.findIndex((end) => end >= (last?.completedAt ?? near));
  return ends[firstTrue(ends.length - 1, (index) => isBadAt(ends[index] ?? 0), guess)] ?? 0;
}

/**
 * Removes operations that are not needed. The others may lack results, and are returned with those that were `recorded`.
 */
function shrunk<State>(
  model: Model<State>,
  known: readonly Operation[],
  recorded: { readonly operations: readonly Operation[]; readonly culprit: Operation },
  limits: Limits,
): Shrunk {
  const isBad = isBadWithin(model, limits);
  const window = latestBadSuffix(model, known, isBad, limits.budget);
  const start = window === undefined ? 'initial' : 'any';
  const few = withoutRemovable(model, window ?? known, (some) => isBad(some, start), limits.budget);
  const ids = new Set(few.map(({ id }) => id));
  // A restored result only adds a constraint, so operations without an order still have none.
  const operations = recorded.operations.filter(({ id }) => ids.has(id));
  // The culprit may only have proved that another operation did not take effect. It can then have been removed.
  const end = operations.includes(recorded.culprit)
    ? recorded.culprit.completedAt
    : earliestBadEnd(operations, (at) => isBad(prefix(model, operations, at), start), {});
  const culprit = operations.find(({ completedAt }) => completedAt === end) as Operation;
  return { operations, culprit, start, shape: 'other' };
}

/** The shortest suffix of the operations without an order from any state; undefined if the state before it matters. */
function latestBadSuffix<State>(
  model: Model<State>,
  operations: readonly Operation[],
  isBad: IsBad,
  budget: Budget,
): readonly Operation[] | undefined {
  if (fromAnyState(model) === undefined) return undefined;
  const starts = operations.map(({ invokedAt }) => invokedAt).sort((a, b) => b - a);
  const from = (index: number): Operation[] => suffix(model, operations, starts[index] ?? 0);
  const isBadFrom = (index: number): boolean => budget.giveUp(0) === undefined && isBad(from(index), 'any');
  const found = from(firstTrue(starts.length - 1, isBadFrom));
  return isBad(found, 'any') ? found : undefined;
}

/**
 * The first index at which `test` holds, if it holds for all later indices and at `last`. Fast near `guess`. From 0 on, the
 * first tests are of few operations.
 */
function firstTrue(last: number, test: (index: number) => boolean, guess = 0): number {
  let [low, high] = [0, last];
  let at = Math.max(0, guess);
  for (let step = 1; low < high; step *= 2) {
    const holds = test(at);
    if (holds) high = at;
    else low = at + 1;
    at += holds ? -step : step;
    if (at < low || at >= high) at = (low + high) >>> 1;
  }
  return high;
}

/** Removes operations, in large groups first, until no single one can be removed or time is up. */
function withoutRemovable<State>(
  model: Model<State>,
  operations: readonly Operation[],
  isBad: (some: readonly Operation[]) => boolean,
  budget: Budget,
): readonly Operation[] {
  let rest = operations;
  for (let size = Math.ceil(operations.length / 2), before = 0; size > 1 || rest.length !== before; ) {
    if (budget.giveUp(0) !== undefined) return rest;
    if (size === 1) before = rest.length;
    const units = removable(model, rest);
    for (let i = 0; i < units.length && budget.giveUp(0) === undefined; i += size) {
      const gone = new Set(units.slice(i, i + size).flatMap((unit) => [...unit]));
      const fewer = rest.filter(({ id }) => !gone.has(id));
      if (fewer.length < rest.length && isBad(fewer)) rest = fewer;
    }
    size = Math.ceil(size / 2);
  }
  return rest;
}
