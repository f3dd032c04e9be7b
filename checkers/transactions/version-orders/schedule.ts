// An order of all vertices, and a cursor before which no two intervals of a group overlap.

import type { AncestorSearch } from '../graph/ancestor-search.ts';
import { positionsIn } from '../graph/precedence.ts';
import type { Intervals } from './intervals.ts';

/** `second` starts before `first` has ended. */
export interface Overlap {
  readonly first: number;
  readonly second: number;
}

export class Schedule {
  /** By vertex. */
  readonly position: Int32Array;
  /** The furthest position that the cursor has reached. */
  furthest = 0;
  /** The work of moving the cursor and the vertices. The caller may reset it. */
  steps = 0;
  readonly #intervals: Intervals;
  readonly #order: Int32Array;
  #cursor = 0;
  /** By group: the interval that started last before the cursor. */
  readonly #current: Int32Array;
  /** By interval: the one that was current before it, and its ends that are not before the cursor. */
  readonly #replaced: Int32Array;
  readonly #endsLeft: Int32Array;

  constructor(intervals: Intervals, order: Int32Array) {
    const { groups, start, ending } = intervals;
    this.#intervals = intervals;
    this.#order = order;
    this.position = positionsIn(order);
    this.#current = new Int32Array(groups).map((_, group) => group);
    this.#replaced = new Int32Array(start.length);
    this.#endsLeft = new Int32Array(start.length);
    for (let at = 0; at < ending.count; at++) this.#endsLeft[ending.item[at]!]!++;
  }

  /** Advances the cursor to the next overlap. Undefined if there is none. */
  findOverlap(): Overlap | undefined {
    const { group } = this.#intervals;
    const { first, next, item } = this.#intervals.starting;
    for (; this.#cursor < this.#order.length; this.#cursor++) {
      const vertex = this.#order[this.#cursor]!;
      // A transaction may replace the version that it is the last to read.
      this.#countEnds(vertex, -1);
      for (let at = first[vertex]!; at >= 0; at = next[at]!) {
        const current = this.#current[group[item[at]!]!]!;
        if (this.#endsLeft[current] === 0) continue;
        this.#countEnds(vertex, 1);
        this.furthest = Math.max(this.furthest, this.#cursor);
        return { first: current, second: item[at]! };
      }
      for (let at = first[vertex]!; at >= 0; at = next[at]!) {
        const interval = item[at]!;
        this.#replaced[interval] = this.#current[group[interval]!]!;
        this.#current[group[interval]!] = interval;
      }
    }
    return undefined;
  }

  /** The position at which the interval ends. */
  endOf(interval: number): number {
    const { first, next, item } = this.#intervals.ends;
    let end = this.position[this.#intervals.start[interval]!]!;
    for (let at = first[interval]!; at >= 0; at = next[at]!, this.steps++) {
      end = Math.max(end, this.position[item[at]!]!);
    }
    return end;
  }

  /** Moves the vertices that the search found to just before `vertex`, in their present order. */
  moveBefore(vertex: number, ancestors: AncestorSearch): void {
    const { position } = this;
    const order = this.#order;
    const target = position[vertex]!;
    if (ancestors.count === 0) return;
    this.#rewind(target);
    const moved: number[] = [];
    let last = target;
    for (let i = 0; i < ancestors.count; i++) last = Math.max(last, position[ancestors.found[i]!]!);
    let free = last;
    for (let at = last; at >= target; at--) {
      const each = order[at]!;
      if (ancestors.has(each)) moved.push(each);
      else order[(position[each] = free--)] = each;
    }
    for (const each of moved) order[(position[each] = free--)] = each;
    this.steps += (last - target) >> 2;
  }

  #rewind(position: number): void {
    const { group } = this.#intervals;
    const { first, next, item } = this.#intervals.starting;
    while (this.#cursor > position) {
      const vertex = this.#order[--this.#cursor]!;
      this.#countEnds(vertex, 1);
      for (let at = first[vertex]!; at >= 0; at = next[at]!) {
        this.#current[group[item[at]!]!] = this.#replaced[item[at]!]!;
      }
    }
  }

  #countEnds(vertex: number, change: number): void {
    const { first, next, item } = this.#intervals.ending;
    this.steps++;
    for (let at = first[vertex]!; at >= 0; at = next[at]!, this.steps++) this.#endsLeft[item[at]!]! += change;
  }
}
