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
const MAX_CONFIGURATIONS = 200_000;
/** A larger counterexample is explained by the reasons that refute the culprit's answer, if there are any. */
const MAX_READABLE_OPERATIONS = 8;
/** Limits each search for such reasons. A model that needs more has too many states for a few reasons to cover them. */
const REFUSAL_CONFIGURATIONS_PER_OPERATION = 50;
/** The time spent on shrinking before searching for refuting reasons. */
const SHRINK_TIMEOUT_MS = 2000;
/** The operations of a larger counterexample are not shown. */
const MAX_LISTED_OPERATIONS = 64;
/** In a shorter history, the first violation is located even if the time is up. */
const LONG_HISTORY_OPERATIONS = 10_000;

/** Whether the operations certainly have no order from `start`. */
type IsInvalid = (operations: readonly Operation[], start: Start) => boolean;

/**
 * Shrinks a subhistory that is not linearizable. Returns the intermediate result if the budget runs out.
 */
export function shrink<State>(subhistory: Subhistory<State>, decision: Invalid, budget: Budget): Shrunk {
  const { model } = subhistory;
  // If the history was slow to decide, most of its subsets are just as slow.
  const limits = { budget, configurations: MAX_CONFIGURATIONS + 2 * decision.configurations };
  const operations = subhistory.operations();
  const direct = algorithmsFor(model).find((one) => one.isInvalidAt !== undefined && one.applies(subhistory));
  const isInvalid = invalidityTest(model, limits);
  if (
    direct !== undefined &&
    model.type?.removable !== undefined &&
    model.move === undefined &&
    operations.length >= LONG_HISTORY_OPERATIONS
  ) {
    // A prefix of a long backlog cannot be shrunk: its open operations may have taken any of the values that are left.
    const reduced = withoutRemovable(model, operations, (subset) => isInvalid(subset, 'initial'), budget);
    if (reduced.length < LONG_HISTORY_OPERATIONS)
      return shrink(subhistoryOf(model, reduced), { validity: 'invalid', configurations: 0 }, budget);
  }
  const isInvalidAt = (end: number): boolean =>
    (operations.length < LONG_HISTORY_OPERATIONS || budget.giveUp(0) === undefined) &&
    (direct?.isInvalidAt?.(subhistory, end) ?? isInvalid(prefix(model, operations, end), 'initial'));
  const end = earliestInvalidEnd(operations, isInvalidAt, decision);
  const culprit = operations.find(({ completedAt }) => completedAt === end) as Operation;
  const known = prefix(model, operations, end);
  const contradiction = directContradiction(model, known, culprit);
  if (contradiction !== undefined) return { ...contradiction, culprit };

  if (known.length > MAX_LISTED_OPERATIONS && budget.giveUp(0) !== undefined)
    return { operations: known, culprit, start: 'initial', shape: 'other', refusals: [] };
  const timedLimits = { ...limits, budget: withDeadline(SHRINK_TIMEOUT_MS, budget) };
  const minimized = minimize(model, known, { operations, culprit }, timedLimits);
  if (minimized.operations.length <= MAX_READABLE_OPERATIONS) return minimized;
  const configurations = REFUSAL_CONFIGURATIONS_PER_OPERATION * known.length + 2 * decision.configurations;
  const refusals = refusalsOf(model, known, culprit, { budget, configurations });
  if (refusals === undefined && minimized.operations.length <= MAX_LISTED_OPERATIONS) return minimized;
  return { ...minimized, refusals: refusals ?? [] };
}

export function invalidityTest<State>(model: Model<State>, limits: Limits): IsInvalid {
  return (subset, start) => {
    if (limits.budget.giveUp(0) !== undefined) return false;
    const from = start === 'any' ? fromAnyState(model) : model;
    if (from === undefined) return false;
    return decideKey(subhistoryOf<unknown>(from, subset), limits).decision.validity === 'invalid';
  };
}

/**
 * The position of the earliest completion up to which the operations are not linearizable, or of a later one if time
 * runs out.
 */
function earliestInvalidEnd(
  operations: readonly Operation[],
  isInvalidAt: (end: number) => boolean,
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
  return ends[firstTrue(ends.length - 1, (index) => isInvalidAt(ends[index] ?? 0), guess)] ?? 0;
}

/**
 * Removes operations that are not needed. The rest may lack results in `known`, and are returned as
 * `recorded`.
 */
function minimize<State>(
  model: Model<State>,
  known: readonly Operation[],
  recorded: { readonly operations: readonly Operation[]; readonly culprit: Operation },
  limits: Limits,
): Shrunk {
  const isInvalid = invalidityTest(model, limits);
  const window = shortestInvalidSuffix(model, known, isInvalid, limits.budget);
  const start = window === undefined ? 'initial' : 'any';
  const reduced = withoutRemovable(
    model,
    window ?? known,
    (subset) => isInvalid(subset, start),
    limits.budget,
  );
  const ids = new Set(reduced.map(({ id }) => id));
  // A restored result only adds a constraint, so operations without an order still have none.
  const operations = recorded.operations.filter(({ id }) => ids.has(id));
  // The culprit may only have proved that another operation did not take effect. It can then have been removed.
  const end = operations.includes(recorded.culprit)
    ? recorded.culprit.completedAt
    : earliestInvalidEnd(operations, (at) => isInvalid(prefix(model, operations, at), start), {});
  const culprit = operations.find(({ completedAt }) => completedAt === end) as Operation;
  return { operations, culprit, start, shape: 'other' };
}

/** The shortest suffix of the operations without an order from any state; undefined if the state before it matters. */
function shortestInvalidSuffix<State>(
  model: Model<State>,
  operations: readonly Operation[],
  isInvalid: IsInvalid,
  budget: Budget,
): readonly Operation[] | undefined {
  if (fromAnyState(model) === undefined) return undefined;
  const starts = operations.map(({ invokedAt }) => invokedAt).sort((a, b) => b - a);
  const from = (index: number): Operation[] => suffix(model, operations, starts[index] ?? 0);
  const isInvalidFrom = (index: number): boolean =>
    budget.giveUp(0) === undefined && isInvalid(from(index), 'any');
  const found = from(firstTrue(starts.length - 1, isInvalidFrom));
  return isInvalid(found, 'any') ? found : undefined;
}

/**
 * Galloping search for the first index at which `test` holds, given that it holds for all later indices and
 * at `last`. Fast near `guess`. Starting at 0 keeps the first tests small.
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
  isInvalid: (subset: readonly Operation[]) => boolean,
  budget: Budget,
): readonly Operation[] {
  let rest = operations;
  for (let size = Math.ceil(operations.length / 2), before = 0; size > 1 || rest.length !== before;) {
    if (budget.giveUp(0) !== undefined) return rest;
    if (size === 1) before = rest.length;
    const units = removable(model, rest);
    for (let i = 0; i < units.length && budget.giveUp(0) === undefined; i += size) {
      const removed = new Set(units.slice(i, i + size).flatMap((unit) => [...unit]));
      const fewer = rest.filter(({ id }) => !removed.has(id));
      if (fewer.length < rest.length && isInvalid(fewer)) rest = fewer;
    }
    size = Math.ceil(size / 2);
  }
  return rest;
}
