// The operations on one key as the input of the algorithms: as objects, or as columns of numbers for algorithms that
// process a million operations. The row of an operation is its index in the order of invocation.

import type { Operation } from '../history/operation.ts';
import type { Model } from '../model.ts';
import type { Replay } from './verify.ts';

export interface Subhistory<State> {
  readonly model: Model<State>;
  readonly key: string | undefined;
  readonly size: number;
  /** The operation in this row. It is created on each call if the operations are not stored as objects. */
  operation(row: number): Operation;
  /** All operations by row. Created on the first call: a million operations take about 200 MB. */
  operations(): readonly Operation[];
  /** Undefined if the model has no `move`, or if a move forbids a state. Created on the first call. */
  moves(): Moves | undefined;
  /**
   * Like `moves`, but also if a move forbids a state.
   * @internal
   */
  registerColumns?(): RegisterColumns;
  /** Verifies an order without creating an object for each operation. */
  replay?(): Replay;
}

/** A subhistory of operations that already exist as objects, sorted by invocation. */
export function subhistoryOf<State>(
  model: Model<State>,
  operations: readonly Operation[],
  key?: string,
): Subhistory<State> {
  let moves: { readonly made: Moves | undefined } | undefined;
  return {
    model,
    key,
    size: operations.length,
    operation: (row) => operations[row] as Operation,
    operations: () => operations,
    moves: () => {
      moves ??= { made: movesOf(model, operations) };
      return moves.made;
    },
  };
}

export const INITIAL = 0;
/** In place of a state number: any state in `needs`, no change in `leaves`. */
export const NONE = -1;
/** The completion position of an operation with an unknown outcome. */
export const NEVER = 0x7fffffff;

/** For models whose calls are moves between states (registers): columns that are indexed by row. */
export interface Moves {
  /**
   * The number of the state that the operation needs; NONE for any. Equal states have equal numbers. A completed
   * operation that is legal in no state needs a number that no operation leaves.
   */
  readonly needs: Int32Array;
  /** The number of the state after the operation; NONE if it does not change the state. */
  readonly leaves: Int32Array;
  /** Positions in the history. */
  readonly invoked: Int32Array;
  readonly completed: Int32Array;
  /** All state numbers are smaller than this. */
  readonly states: number;
}

/** @internal */
export interface RegisterColumns extends Moves {
  /** The number of the only state in which the operation is illegal, or NONE. Absent if no operation has one. */
  readonly forbids?: Int32Array | undefined;
}

/** Undefined if the model has no `move`, or if an operation forbids a state. */
export function movesOf<State>(model: Model<State>, operations: readonly Operation[]): Moves | undefined {
  if (model.move === undefined) return undefined;
  const numbers = new Map([[model.key(model.init()), INITIAL]]);
  const numberOf = (state: State): number => {
    const key = model.key(state);
    const number = numbers.get(key) ?? numbers.size;
    numbers.set(key, number);
    return number;
  };
  const size = operations.length;
  const needs = new Int32Array(size).fill(NONE);
  const leaves = new Int32Array(size).fill(NONE);
  const impossible: number[] = [];
  for (const [row, { call, result }] of operations.entries()) {
    const { needs: from, leaves: to, forbids } = model.move(call, result);
    if (forbids !== undefined) return undefined;
    if (from !== undefined) needs[row] = numberOf(from.state);
    if (to !== undefined) leaves[row] = numberOf(to.state);
    if (leaves[row] === needs[row]) leaves[row] = NONE;
    if (from !== undefined && result !== undefined && !model.step(from.state, call, result).ok)
      impossible.push(row);
  }
  for (const row of impossible) needs[row] = numbers.size;
  return {
    needs,
    leaves,
    ...positionsOf(operations),
    states: numbers.size + 1,
  };
}

/** The columns of {@link Moves} that every model has. */
export function positionsOf(operations: readonly Operation[]): Pick<Moves, 'invoked' | 'completed'> {
  const invoked = new Int32Array(operations.length);
  const completed = new Int32Array(operations.length);
  // A loop, because `from` with a callback takes ten times as long.
  for (let row = 0; row < operations.length; row++) {
    invoked[row] = operations[row]!.invokedAt;
    completed[row] = Math.min(operations[row]!.completedAt, NEVER);
  }
  return { invoked, completed };
}
