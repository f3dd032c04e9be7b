// A depth-first search for a legal order with a cache of dead ends (Wing and Gong, "Testing and verifying concurrent objects", 1993;
// Lowe, "Testing for linearizability", 2017). Like Porcupine, it tries the operations in order of invocation, so a history that is
// easy for Porcupine is easy here.
//
// The deadline is the first completion of an operation that is not placed, and the candidates are the unplaced operations invoked
// before it. All other operations invoked before the deadline are placed, and no later one is. The state and the candidates therefore
// identify a configuration, however long the history is.

import type { Model } from '../../model.ts';
import type { Invalid, Valid } from '../algorithm.ts';
import { NEVER } from '../subhistory.ts';
import { DeadEnds } from './dead-ends.ts';
import type { Effort } from './effort.ts';
import { OBSERVER, type Timeline } from './timeline.ts';
import { ILLEGAL, Transitions } from './transitions.ts';

const BYTES_PER_ROW = 24;

export class DepthFirstSearch<State> {
  /** The furthest deadline so far, as an event. The operations that complete before it have a legal order. */
  reached = 0;
  readonly #timeline: Timeline;
  readonly #effort: Effort;
  readonly #transitions: Transitions<State>;
  readonly #deadEnds: DeadEnds;
  /** The unplaced operations as a ring in order of invocation. `#head` is its sentinel. */
  readonly #next: Int32Array;
  readonly #previous: Int32Array;
  readonly #head: number;
  /** By depth: the row, and the state and the deadline before it. */
  readonly #order: Int32Array;
  readonly #states: Int32Array;
  readonly #deadlines: Int32Array;
  /** Room for one configuration. */
  readonly #words: Int32Array;
  #depth = 0;
  #state: number;
  #deadline = NEVER;
  /** The next row to try in this configuration. */
  #candidate: number;
  #stepsLeft = 0;

  /** Throws SearchAborted, as does `advance`. */
  constructor(model: Model<State>, timeline: Timeline, effort: Effort) {
    const size = timeline.start.length;
    effort.allocate(size * BYTES_PER_ROW);
    this.#timeline = timeline;
    this.#effort = effort;
    this.#transitions = new Transitions(model, timeline, effort);
    this.#deadEnds = new DeadEnds(effort);
    this.#next = new Int32Array(size + 1);
    this.#previous = new Int32Array(size + 1);
    this.#order = new Int32Array(size);
    this.#states = new Int32Array(size);
    this.#deadlines = new Int32Array(size);
    this.#words = new Int32Array(size + 1);
    this.#head = size;
    this.#state = this.#transitions.number(model.init());
    let last = size;
    for (const event of timeline.events) {
      if ((event & 1) === 1) continue;
      this.#link(last, event >> 1);
      last = event >> 1;
    }
    this.#link(last, size);
    this.#candidate = this.#next[size]!;
    this.#readConfiguration();
  }

  /** Continues for about this many steps. In an invalid decision, `reached` is an event. */
  advance(steps: number): Valid | Invalid | undefined {
    const { start } = this.#timeline;
    const effort = this.#effort;
    for (this.#stepsLeft = steps; this.#stepsLeft > 0; this.#stepsLeft--) {
      if (this.#deadline === NEVER) {
        const order = this.#order.slice(0, this.#depth);
        return { validity: 'valid', order, configurations: effort.configurations };
      }
      effort.spend(1);
      const row = this.#candidate;
      if (row !== this.#head && start[row]! < this.#deadline) this.#try(row);
      else if (this.#depth > 0) {
        this.#deadEnds.add(this.#words, this.#readConfiguration());
        this.#stepBack();
      } else return { validity: 'invalid', reached: this.reached, configurations: effort.configurations };
    }
    return undefined;
  }

  #try(row: number): void {
    const { class: classOf, end } = this.#timeline;
    const after = this.#transitions.after(this.#state, classOf[row]!);
    // A crashed operation without an effect can be left out.
    if (after === ILLEGAL || (after === this.#state && end[row] === NEVER)) {
      this.#candidate = this.#next[row]!;
      return;
    }
    this.#order[this.#depth] = row;
    this.#states[this.#depth] = this.#state;
    this.#deadlines[this.#depth] = this.#deadline;
    this.#depth++;
    this.#state = after;
    this.#link(this.#previous[row]!, this.#next[row]!);
    this.#candidate = this.#next[this.#head]!;
    this.#effort.configurations++;
    if (this.#deadEnds.has(this.#words, this.#readConfiguration())) this.#stepBack();
  }

  #stepBack(): void {
    const row = this.#order[--this.#depth]!;
    const following = this.#next[row]!;
    this.#link(this.#previous[row]!, row);
    this.#link(row, following);
    this.#state = this.#states[this.#depth]!;
    this.#deadline = this.#deadlines[this.#depth]!;
    // An observer changes nothing, so if it leads to a dead end, every other candidate does too.
    this.#candidate = this.#timeline.kind[row] === OBSERVER ? this.#head : following;
  }

  /** Updates the deadline, puts the state and the candidates into `#words`, and returns their number. */
  #readConfiguration(): number {
    const { start, end } = this.#timeline;
    const next = this.#next;
    const words = this.#words;
    let deadline = NEVER;
    let length = 0;
    words[length++] = this.#state;
    for (let row = next[this.#head]!; row !== this.#head && start[row]! < deadline; row = next[row]!) {
      words[length++] = row;
      deadline = Math.min(deadline, end[row]!);
    }
    this.#deadline = deadline;
    this.reached = Math.max(this.reached, deadline);
    // Copying a word is much cheaper than a step of the model.
    this.#stepsLeft -= length >> 4;
    return length;
  }

  #link(before: number, after: number): void {
    this.#next[before] = after;
    this.#previous[after] = before;
  }
}
