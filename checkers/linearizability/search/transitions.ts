// The effect of each call on each state. States are small numbers, and recent results are cached.

import type { Model } from '../../model.ts';
import type { Effort } from './effort.ts';
import { type CallClass, OBSERVER, type Timeline } from './timeline.ts';

export const ILLEGAL = -1;

/**
 * Thrown if an observer changes the state. In a nondeterministic model it can, by ruling out some of the possible states. A search
 * that has not met this is sound, since an observer that it placed later could only have ruled out more.
 */
export class ObserverChangedState extends Error {}

const CACHE_ENTRY_SIZE = 3;
const MAX_CACHE_BITS = 16;
const STATE_BYTES = 100;

export class Transitions<State> {
  readonly #model: Model<State>;
  readonly #classes: readonly CallClass[];
  readonly #unread: Timeline['unread'];
  readonly #effort: Effort;
  readonly #numbers = new Map<string | number, number>();
  readonly #states: State[] = [];
  /** The cache, indexed by a hash of state and class: the state, the class plus one, and the state after the call. */
  readonly #cache: Int32Array;
  readonly #shift: number;

  constructor(model: Model<State>, { classes, unread, class: { length } }: Timeline, effort: Effort) {
    this.#model = model;
    this.#classes = classes;
    this.#unread = unread;
    this.#effort = effort;
    // A short history looks up few transitions.
    const bits = Math.ceil(
      Math.min(MAX_CACHE_BITS, 8 + Math.log2(classes.length + 1), 2 + Math.log2(length + 1)),
    );
    this.#shift = 32 - bits;
    this.#cache = new Int32Array(CACHE_ENTRY_SIZE << bits);
  }

  number(state: State): number {
    const key = this.#model.key(state);
    let number = this.#numbers.get(key);
    if (number === undefined) {
      number = this.#states.push(state) - 1;
      this.#numbers.set(key, number);
      this.#effort.allocate(STATE_BYTES);
    }
    return number;
  }

  /** The state after the call, or ILLEGAL. Throws {@link ObserverChangedState} or FieldWasRead. */
  after(state: number, index: number): number {
    const cache = this.#cache;
    const at =
      CACHE_ENTRY_SIZE * (Math.imul(Math.imul(state, 0x9e3779b1) + index, 0x85ebca6b) >>> this.#shift);
    if (cache[at] === state && cache[at + 1] === index + 1) return cache[at + 2] as number;
    const { call: done, kind } = this.#classes[index] as CallClass;
    const step = this.#model.step(this.#states[state] as State, done.call, done.result);
    const after = step.ok ? this.number(step.state) : ILLEGAL;
    this.#unread.requireUnchanged();
    if (kind === OBSERVER && after !== ILLEGAL && after !== state) throw new ObserverChangedState();
    cache[at] = state;
    cache[at + 1] = index + 1;
    cache[at + 2] = after;
    return after;
  }
}
