// Guides the search through any model by trying its steps. A function counts as an observer until one of its calls changes a state.

import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import { positionsOf, type Subhistory } from '../subhistory.ts';
import { type Guide, LEAVES_WANTED_STATE, NOT_NOW, OTHER_CHANGE } from './guide.ts';

export class ModelGuide<State> implements Guide {
  readonly invoked: Int32Array;
  readonly completed: Int32Array;
  readonly #model: Model<State>;
  readonly #operations: readonly Operation[];
  readonly #changingFunctions = new Set<string>();
  readonly #earlierStates: State[] = [];
  #state: State;

  constructor(subhistory: Subhistory<State>) {
    this.#model = subhistory.model;
    this.#operations = subhistory.operations();
    this.#state = this.#model.init();
    ({ invoked: this.invoked, completed: this.completed } = positionsOf(this.#operations));
  }

  observes(row: number): boolean {
    const { call, result } = this.#operations[row]!;
    const isObserver = this.#model.isObserver(call, result);
    if (!isObserver && this.#changingFunctions.has(call.f)) return false;
    const step = this.#model.step(this.#state, call, result);
    if (!step.ok) return false;
    if (isObserver || step.state === this.#state) return true;
    this.#changingFunctions.add(call.f);
    return false;
  }

  mayChange(row: number): boolean {
    const { call, result } = this.#operations[row]!;
    if (result !== undefined && !this.#changingFunctions.has(call.f)) return false;
    return !this.#model.isObserver(call, result);
  }

  preference(row: number, due: number): number {
    if (row === due) return LEAVES_WANTED_STATE;
    const { call, result } = this.#operations[row]!;
    const step = this.#model.step(this.#state, call, result);
    if (!step.ok || (result === undefined && step.state === this.#state)) return NOT_NOW;
    const next = this.#operations[due]!;
    return this.#model.step(step.state, next.call, next.result).ok ? LEAVES_WANTED_STATE : OTHER_CHANGE;
  }

  place(row: number): boolean {
    const { call, result } = this.#operations[row]!;
    const step = this.#model.step(this.#state, call, result);
    if (!step.ok) return false;
    this.#earlierStates.push(this.#state);
    this.#state = step.state;
    return true;
  }

  takeBack(): void {
    this.#state = this.#earlierStates.pop() as State;
  }

  stateHash(): number {
    const key = String(this.#model.key(this.#state));
    let hash = 0;
    for (let i = 0; i < key.length; i++) hash = Math.imul(hash ^ key.charCodeAt(i), 0x01000193);
    return hash;
  }
}
