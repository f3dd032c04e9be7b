// What the guided search needs to know about an object. It follows the search as operations are placed and taken back.

import type { Moves } from '../subhistory.ts';

/** Changes are tried in this order, and then in the order of their completions. */
export const NEEDS_THIS_STATE = 0;
export const LEAVES_WANTED_STATE = 1;
export const OTHER_CHANGE = 2;
export const CRASHED_LEAVES_WANTED_STATE = 3;
export const OTHER_CRASHED = 4;
/** A later result needs its state, which would be replaced by then. */
export const TOO_EARLY = 5;
export const NOT_NOW = -1;

export interface Guide extends Pick<Moves, 'invoked' | 'completed'> {
  /** Whether the operation is legal in the current state, and is not expected to change any state. */
  observes(row: number): boolean;
  mayChange(row: number): boolean;
  /** How promising it is to place a change now, if the operation in row `due` has to complete first. */
  preference(row: number, due: number): number;
  /** Returns false, and stays as it is, if the operation is illegal or pointless. */
  place(row: number): boolean;
  takeBack(): void;
  /** Equal for equal states. */
  stateHash(): number;
}
