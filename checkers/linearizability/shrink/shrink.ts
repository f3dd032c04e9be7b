// Shrinks a history that is not linearizable to a few operations that are not linearizable either. The result ends
// with the earliest completion that leaves no order, starts as late as possible, and is minimal: no operation can be
// removed.

import type { Budget } from '../../checker.ts';
import type { RegisterShape } from '../../counterexample.ts';
import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import type { Invalid, Start } from '../algorithm.ts';
import { fromAnyState } from '../any-state.ts';
import { algorithmsFor } from '../portfolio.ts';
import { type Subhistory, subhistoryOf } from '../subhistory.ts';
import { directContradiction } from './direct-contradiction.ts';
import { type Refusal, refusalsOf } from './refuted-answer.ts';
import { Share } from './share.ts';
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

/** Configuration limit of one check while minimizing. An undecided subset counts as linearizable. */
const MAX_CONFIGURATIONS = 100_000;
/** A larger counterexample is explained by the reasons that refute the culprit's answer, if there are any. */
const MAX_READABLE_OPERATIONS = 8;
/** The operations of a larger counterexample are not shown. */
const MAX_LISTED_OPERATIONS = 64;
/** In a shorter history, the first violation is located even if the time is up. */
const LONG_HISTORY_OPERATIONS = 10_000;

/** Shrinks a subhistory that is not linearizable. Returns the intermediate result if the budget or its {@link Share} runs out. */
export function shrink<State>(subhistory: Subhistory<State>, decision: Invalid, budget: Budget): Shrunk {
  const { model, size } = subhistory;
  const share = Share.after({ operations: size, configurations: decision.configurations }, budget);
  const operations = subhistory.operations();
  const direct = algorithmsFor(model).find((one) => one.isInvalidAt !== undefined && one.applies(subhistory));
  const isBacklog = direct !== undefined && model.type?.hasBacklog === true;
  if (isBacklog && size >= LONG_HISTORY_OPERATIONS) {
    // A prefix of a long backlog cannot be shrunk: its open operations may have taken any of the values that are left.
    const reduced = withoutRemovable(model, operations, 'initial', share);
    if (reduced.length < LONG_HISTORY_OPERATIONS)
      return shrink(subhistoryOf(model, reduced), { validity: 'invalid', configurations: 0 }, budget);
  }
  const isInvalidAt = (end: number): boolean =>
    (size < LONG_HISTORY_OPERATIONS || budget.giveUp(0) === undefined) &&
    (direct?.isInvalidAt?.(subhistory, end) ??
      share.decide(subhistoryOf(model, prefix(model, operations, end)))?.validity === 'invalid');
  const end = earliestInvalidEnd(operations, isInvalidAt, decision);
  const culprit = operations.find(({ completedAt }) => completedAt === end) as Operation;
  const known = prefix(model, operations, end);
  const contradiction =
    model.type?.contradiction?.(known, culprit) ?? directContradiction(model, known, culprit);
  if (contradiction !== undefined) return { ...contradiction, culprit };

  const whole: Shrunk = { operations: known, culprit, start: 'initial', shape: 'other' };
  if (known.length > MAX_LISTED_OPERATIONS && share.isUsedUp) return { ...whole, refusals: [] };
  const fixed = fixedOperations(model, known);
  // Every search would have to try their combinations.
  if (fixed.filter(({ result }) => result === undefined).length > MAX_LISTED_OPERATIONS)
    return { ...whole, refusals: [] };
  const canBecomeShort = fixed.length <= MAX_LISTED_OPERATIONS || fromAnyState(model) !== undefined;
  const minimized = canBecomeShort ? minimize(model, known, { operations, culprit }, share.half()) : whole;
  if (minimized.operations.length <= MAX_READABLE_OPERATIONS) return minimized;
  const refusals = refusalsOf(model, known, culprit, share);
  if (refusals === undefined && minimized.operations.length <= MAX_LISTED_OPERATIONS) return minimized;
  return { ...minimized, refusals: refusals ?? [] };
}

/** Those that cannot be removed. In a register, any may become removable once others are gone. */
function fixedOperations<State>(model: Model<State>, operations: readonly Operation[]): readonly Operation[] {
  if (model.move !== undefined) return [];
  const removableIds = new Set(removable(model, operations).flatMap((ids) => [...ids]));
  return operations.filter(({ id }) => !removableIds.has(id));
}

/** Whether the operations certainly have no order from `start`. */
function isInvalid<State>(
  model: Model<State>,
  subset: readonly Operation[],
  start: Start,
  share: Share,
): boolean {
  const from = start === 'any' ? fromAnyState(model) : model;
  if (from === undefined) return false;
  return (
    share.decide(subhistoryOf<unknown>(from, subset), MAX_CONFIGURATIONS + 8 * subset.length)?.validity ===
    'invalid'
  );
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
  share: Share,
): Shrunk {
  const window = shortestInvalidSuffix(model, known, share);
  const start = window === undefined ? 'initial' : 'any';
  const reduced = withoutRemovable(model, window ?? known, start, share);
  const ids = new Set(reduced.map(({ id }) => id));
  // A restored result only adds a constraint, so operations without an order still have none.
  const operations = recorded.operations.filter(({ id }) => ids.has(id));
  // The culprit may only have proved that another operation did not take effect. It can then have been removed.
  const end = operations.includes(recorded.culprit)
    ? recorded.culprit.completedAt
    : earliestInvalidEnd(
        operations,
        (at) => isInvalid(model, prefix(model, operations, at), start, share),
        {},
      );
  const culprit = operations.find(({ completedAt }) => completedAt === end) as Operation;
  return { operations, culprit, start, shape: 'other' };
}

/** The shortest suffix of the operations without an order from any state; undefined if the state before it matters. */
function shortestInvalidSuffix<State>(
  model: Model<State>,
  operations: readonly Operation[],
  share: Share,
): readonly Operation[] | undefined {
  if (fromAnyState(model) === undefined) return undefined;
  let shortest: readonly Operation[] | undefined;
  const isInvalidFrom = (index: number): boolean => {
    if (share.isUsedUp) return false;
    const window = suffix(model, operations, operations.at(-1 - index)?.invokedAt ?? 0);
    if (!isInvalid(model, window, 'any', share)) return false;
    shortest = window;
    return true;
  };
  const first = firstTrue(operations.length - 1, isInvalidFrom);
  if (shortest === undefined) isInvalidFrom(first);
  return shortest;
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

/** Removes operations, in large groups first, until no single one can be removed or the share is used up. */
function withoutRemovable<State>(
  model: Model<State>,
  operations: readonly Operation[],
  start: Start,
  share: Share,
): readonly Operation[] {
  let rest = operations;
  for (let size = Math.ceil(operations.length / 2), before = 0; size > 1 || rest.length !== before;) {
    if (share.isUsedUp) return rest;
    if (size === 1) before = rest.length;
    const units = removable(model, rest);
    for (let i = 0; i < units.length && !share.isUsedUp; i += size) {
      const removed = new Set(units.slice(i, i + size).flatMap((unit) => [...unit]));
      const fewer = rest.filter(({ id }) => !removed.has(id));
      if (fewer.length < rest.length && isInvalid(model, fewer, start, share)) rest = fewer;
    }
    size = Math.ceil(size / 2);
  }
  return rest;
}
