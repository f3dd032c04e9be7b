// Follows the states that an object can possibly be in, and finds a call that is legal in none of them. It needs only the model's
// steps, and tries each call once on each such state, so crashed operations add states instead of combinations.
//
// Open and crashed operations may be applied any number of times, in any order. A state is ruled out when an operation completes
// that cannot leave it unchanged, and that began after all operations that lead to the state had completed.

import type { Model } from '../../model.ts';
import { NEVER } from '../subhistory.ts';
import type { Effort } from './effort.ts';
import type { Timeline } from './timeline.ts';
import { ILLEGAL, Transitions } from './transitions.ts';

/** An object has more states than this if repeating a call changes it again, as with a counter. */
const MAX_STATES = 256;
const MAX_STATES_PER_CRASHED_CALL = 2;
/** Trying a call takes a fraction of the time of a search's configuration. */
const CALLS_PER_CONFIGURATION = 4;

interface OpenCall {
  /** Whether it was legal in any state so far. */
  isLegal: boolean;
  readonly unchanged: Set<number>;
}

export class PossibleStates<State> {
  readonly #timeline: Timeline;
  readonly #effort: Effort;
  readonly #transitions: Transitions<State>;
  /** By state, the last completion of the operations that lead to it, as an event. */
  readonly #states = new Map<number, number>();
  /** The states on which the open and crashed operations have not been tried yet. */
  readonly #untried: number[] = [];
  /** By row, those that will complete. */
  readonly #open = new Map<number, OpenCall>();
  /** By class, one row. */
  readonly #crashed = new Map<number, number>();
  #nextEvent = 0;
  #outcome: 'refuted' | 'too-many-states' | undefined;

  constructor(model: Model<State>, timeline: Timeline, effort: Effort) {
    this.#timeline = timeline;
    this.#effort = effort;
    this.#transitions = new Transitions(model, timeline, effort);
    this.#states.set(this.#transitions.number(model.init()), -1);
  }

  /** Whether no order gets past this event. Throws as {@link Transitions.after} does, and SearchAborted. */
  refutes(event: number): boolean {
    for (; this.#nextEvent <= event && this.#outcome === undefined; this.#nextEvent++) {
      const next = this.#timeline.events[this.#nextEvent]!;
      if ((next & 1) === 0) this.#invoke(next >> 1);
      else this.#complete(next >> 1);
    }
    return this.#outcome === 'refuted';
  }

  #invoke(row: number): void {
    const { end, class: classOf } = this.#timeline;
    const call = end[row] === NEVER ? undefined : { isLegal: false, unchanged: new Set<number>() };
    if (call !== undefined) this.#open.set(row, call);
    else if (this.#crashed.getOrInsert(classOf[row]!, row) !== row) return;
    const earlierStates = [...this.#states.keys()];
    for (const state of earlierStates) this.#try(row, state, call);
    this.#count(this.#states.size);
    for (let state = this.#untried.pop(); state !== undefined; state = this.#untried.pop()) {
      if (this.#states.size > MAX_STATES + MAX_STATES_PER_CRASHED_CALL * this.#crashed.size) {
        this.#outcome = 'too-many-states';
        return;
      }
      for (const [other, otherCall] of this.#open) this.#try(other, state, otherCall);
      for (const other of this.#crashed.values()) this.#try(other, state, undefined);
      this.#count(this.#open.size + this.#crashed.size);
    }
  }

  #try(row: number, state: number, call: OpenCall | undefined): void {
    const after = this.#transitions.after(state, this.#timeline.class[row]!);
    if (after === ILLEGAL) return;
    if (call !== undefined) call.isLegal = true;
    if (after === state) {
      call?.unchanged.add(state);
      return;
    }
    const lastEnd = this.#states.get(after);
    if (lastEnd === undefined) this.#untried.push(after);
    const end = this.#timeline.end[row]!;
    if (lastEnd === undefined || lastEnd < end) this.#states.set(after, end);
  }

  #complete(row: number): void {
    const { isLegal, unchanged } = this.#open.get(row) as OpenCall;
    this.#open.delete(row);
    if (!isLegal) this.#outcome = 'refuted';
    const start = this.#timeline.start[row]!;
    for (const [state, lastEnd] of this.#states)
      if (lastEnd < start && !unchanged.has(state)) this.#states.delete(state);
  }

  #count(calls: number): void {
    const steps = Math.ceil(calls / CALLS_PER_CONFIGURATION);
    this.#effort.configurations += steps;
    this.#effort.spend(steps);
  }
}
