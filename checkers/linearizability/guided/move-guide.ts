// Guides the search through a register, whose moves tell which change makes an operation legal.

import { INITIAL, type Moves, NEVER, NONE } from '../subhistory.ts';
import { type Guide, LEAVES_WANTED_STATE, NEEDS_THIS_STATE, NOT_NOW, OTHER_CHANGE } from './guide.ts';

export class MoveGuide implements Guide {
  readonly invoked: Int32Array;
  readonly completed: Int32Array;
  readonly #needs: Int32Array;
  readonly #leaves: Int32Array;
  readonly #earlierStates: number[] = [];
  #state = INITIAL;

  constructor({ invoked, completed, needs, leaves }: Moves) {
    this.invoked = invoked;
    this.completed = completed;
    this.#needs = needs;
    this.#leaves = leaves;
  }

  observes(row: number): boolean {
    return this.#leaves[row] === NONE && (this.#needs[row] === this.#state || this.#needs[row] === NONE);
  }

  mayChange(row: number): boolean {
    return this.#leaves[row] !== NONE;
  }

  preference(row: number, due: number): number {
    const needs = this.#needs[row];
    const leaves = this.#leaves[row];
    if (needs !== NONE && needs !== this.#state) return NOT_NOW;
    const isCrashed = this.completed[row] === NEVER;
    if (isCrashed && leaves === this.#state) return NOT_NOW;
    if (!isCrashed && needs !== NONE) return NEEDS_THIS_STATE;
    return leaves === this.#needs[due] ? LEAVES_WANTED_STATE : OTHER_CHANGE;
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
