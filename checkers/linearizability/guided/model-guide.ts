// Guides the search through any model by trying its steps. It learns which functions only read, and places a change early if the
// next one hides it and no later result shows it.

import type { Operation } from '../../history/operation.ts';
import type { Model, Step } from '../../model.ts';
import { NEVER, positionsOf, type Subhistory } from '../subhistory.ts';
import {
  CRASHED_LEAVES_WANTED_STATE,
  type Guide,
  LEAVES_WANTED_STATE,
  NEEDS_THIS_STATE,
  NOT_NOW,
  OTHER_CHANGE,
  OTHER_CRASHED,
  TOO_EARLY,
} from './guide.ts';

/** How many of the operations that are invoked after a change has completed may still show it. */
const LOOKAHEAD = 16;

/** How many legal calls of a function changed the state, and how many did not. */
interface Effects {
  changed: number;
  unchanged: number;
}

export class ModelGuide<State> implements Guide {
  readonly invoked: Int32Array;
  readonly completed: Int32Array;
  readonly #model: Model<State>;
  readonly #operations: readonly Operation[];
  /** By row, the counts for the row's function. */
  readonly #effects: readonly Effects[];
  /** By row, the result of {@link #lastSighting}; 0 until it is needed. */
  readonly #sightings: Int32Array;
  /** The crashed operations that have made a result legal. No others are tried. */
  readonly #shownCrashed = new Set<number>();
  readonly #isPlaced: Uint8Array;
  readonly #placedRows: number[] = [];
  readonly #earlierStates: State[] = [];
  #state: State;
  /** In the current configuration; set on first use. */
  #blocked: readonly number[] | undefined;

  constructor(subhistory: Subhistory<State>) {
    this.#model = subhistory.model;
    this.#operations = subhistory.operations();
    this.#state = this.#model.init();
    this.#sightings = new Int32Array(subhistory.size);
    this.#isPlaced = new Uint8Array(subhistory.size);
    const byFunction = new Map<string, Effects>();
    const noEffects = (): Effects => ({ changed: 0, unchanged: 0 });
    this.#effects = this.#operations.map(({ call }) => byFunction.getOrInsertComputed(call.f, noEffects));
    ({ invoked: this.invoked, completed: this.completed } = positionsOf(this.#operations));
  }

  observes(row: number): boolean {
    const effects = this.#effects[row]!;
    if (effects.changed > effects.unchanged && !this.#isObserver(row)) return false;
    const step = this.#step(this.#state, row);
    if (!step.ok) return false;
    if (step.state === this.#state || this.#isObserver(row)) {
      effects.unchanged++;
      return true;
    }
    effects.changed++;
    return false;
  }

  mayChange(row: number): boolean {
    const isCrashed = this.#operations[row]!.result === undefined;
    return (isCrashed || this.#effects[row]!.changed > 0) && !this.#isObserver(row);
  }

  preference(row: number, due: number): number {
    const step = this.#step(this.#state, row);
    const isCrashed = this.#operations[row]!.result === undefined;
    if (!step.ok || (isCrashed && step.state === this.#state)) return NOT_NOW;
    if (row === due) return LEAVES_WANTED_STATE;
    if (isCrashed) return this.#crashedPreference(row, step.state, due);
    const dueAfter = this.#step(step.state, due);
    const dueNow = this.#step(this.#state, due);
    if (dueAfter.ok && !dueNow.ok) return LEAVES_WANTED_STATE;
    const isAwaited = this.#lastSighting(row, step.state) > this.completed[due]!;
    const again = this.#step(step.state, row);
    // A change that is legal only once, such as a cas, must not be left behind.
    if (!again.ok) return !isAwaited && (dueAfter.ok || !dueNow.ok) ? NEEDS_THIS_STATE : OTHER_CHANGE;
    const isHidden = !dueNow.ok || (dueAfter.ok && dueAfter.state === dueNow.state);
    const isOverwrite = again.state === step.state;
    if (!isHidden || !isOverwrite) return OTHER_CHANGE;
    return isAwaited ? TOO_EARLY : NEEDS_THIS_STATE;
  }

  #crashedPreference(row: number, after: State, due: number): number {
    this.#blocked ??= this.#blockedNear(due);
    if (!this.#blocked.some((blocked) => this.#takesEffect(after, blocked)))
      return this.#shownCrashed.has(row) ? OTHER_CRASHED : NOT_NOW;
    this.#shownCrashed.add(row);
    return CRASHED_LEAVES_WANTED_STATE;
  }

  /** The open and the recently crashed operations that wait for another state. */
  #blockedNear(due: number): number[] {
    const blocked: number[] = [];
    for (let row = Math.max(0, due - LOOKAHEAD); this.invoked[row]! < this.completed[due]!; row++) {
      const matters = this.completed[row] !== NEVER || !this.#isObserver(row);
      if (this.#isPlaced[row] === 0 && matters && !this.#takesEffect(this.#state, row)) blocked.push(row);
    }
    return blocked;
  }

  #takesEffect(state: State, row: number): boolean {
    const step = this.#step(state, row);
    return step.ok && (this.completed[row] !== NEVER || step.state !== state);
  }

  /** The last invocation of an operation whose result the change makes legal; -1 if there is none. */
  #lastSighting(row: number, after: State): number {
    if (this.#sightings[row] !== 0) return this.#sightings[row]!;
    let last = -1;
    for (let later = row + 1, left = LOOKAHEAD; left > 0 && later < this.invoked.length; later++) {
      if (this.invoked[later]! > this.completed[row]!) left--;
      if (this.#step(after, later).ok && !this.#step(this.#state, later).ok) last = this.invoked[later]!;
    }
    this.#sightings[row] = last;
    return last;
  }

  place(row: number): boolean {
    const step = this.#step(this.#state, row);
    if (!step.ok) return false;
    this.#earlierStates.push(this.#state);
    this.#state = step.state;
    this.#placedRows.push(row);
    this.#isPlaced[row] = 1;
    this.#blocked = undefined;
    return true;
  }

  takeBack(): void {
    this.#state = this.#earlierStates.pop() as State;
    this.#isPlaced[this.#placedRows.pop()!] = 0;
    this.#blocked = undefined;
  }

  stateHash(): number {
    const key = String(this.#model.key(this.#state));
    let hash = 0;
    for (let i = 0; i < key.length; i++) hash = Math.imul(hash ^ key.charCodeAt(i), 0x01000193);
    return hash;
  }

  #step(state: State, row: number): Step<State> {
    const { call, result } = this.#operations[row]!;
    return this.#model.step(state, call, result);
  }

  #isObserver(row: number): boolean {
    const { call, result } = this.#operations[row]!;
    return this.#model.isObserver(call, result);
  }
}
