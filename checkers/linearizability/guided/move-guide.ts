// Guides the search through a register, whose moves tell which change makes an operation legal.

import { INITIAL, NEVER, NONE, type RegisterColumns } from '../subhistory.ts';
import {
  CRASHED_LEAVES_WANTED_STATE,
  type Guide,
  LEAVES_WANTED_STATE,
  NEEDS_THIS_STATE,
  NOT_NOW,
  OTHER_CHANGE,
  OTHER_CRASHED,
} from './guide.ts';

export class MoveGuide implements Guide {
  readonly invoked: Int32Array;
  readonly completed: Int32Array;
  readonly #needs: Int32Array;
  readonly #leaves: Int32Array;
  readonly #forbids: Int32Array | undefined;
  readonly #earlierStates: number[] = [];
  #state = INITIAL;

  constructor({ invoked, completed, needs, leaves, forbids }: RegisterColumns) {
    this.#forbids = forbids;
    this.invoked = invoked;
    this.completed = completed;
    this.#needs = needs;
    this.#leaves = leaves;
  }

  observes(row: number): boolean {
    if (this.#forbids?.[row] === this.#state) return false;
    return this.#leaves[row] === NONE && (this.#needs[row] === this.#state || this.#needs[row] === NONE);
  }

  mayChange(row: number): boolean {
    return this.#leaves[row] !== NONE;
  }

  preference(row: number, due: number): number {
    const needs = this.#needs[row];
    const leaves = this.#leaves[row];
    if (needs !== NONE && needs !== this.#state) return NOT_NOW;
    const isWanted = leaves === this.#needs[due];
    if (this.completed[row] === NEVER) {
      if (leaves === this.#state) return NOT_NOW;
      return isWanted ? CRASHED_LEAVES_WANTED_STATE : OTHER_CRASHED;
    }
    if (needs !== NONE) return NEEDS_THIS_STATE;
    return isWanted ? LEAVES_WANTED_STATE : OTHER_CHANGE;
  }

  place(row: number): boolean {
    this.#earlierStates.push(this.#state);
    if (this.mayChange(row)) this.#state = this.#leaves[row]!;
    return true;
  }

  takeBack(): void {
    this.#state = this.#earlierStates.pop()!;
  }

  stateHash(): number {
    return this.#state;
  }
}
