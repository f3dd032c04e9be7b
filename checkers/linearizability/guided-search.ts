// A quick depth-first search for the order of a register whose values repeat. It places the operation that has to complete first, or
// a change that makes it legal, and gives up as soon as that stops paying. It never refutes a history, and its order is verified like
// any other, so a poor choice or a collision of hashes only costs time.

import type { Algorithm } from './algorithm.ts';
import { Effort } from './search/effort.ts';
import { INITIAL, type Moves, NEVER, NONE } from './subhistory.ts';

export const guidedSearch: Algorithm = {
  name: 'guided-search',
  applies: (subhistory) => subhistory.moves() !== undefined,
  decide(subhistory, { budget }) {
    const effort = new Effort(budget, Infinity);
    const decision = effort.decide(() => {
      effort.allocate(subhistory.size * BYTES_PER_ROW);
      const order = new GuidedSearch(subhistory.moves() as Moves, effort).findOrder();
      return order === undefined
        ? effort.undecided('limit')
        : { validity: 'valid', order, configurations: effort.configurations };
    });
    // The general search may need less memory.
    return decision.validity === 'unknown' && decision.cause === 'memory'
      ? effort.undecided('limit')
      : decision;
  },
};

const BYTES_PER_ROW = 30;
/** Each operation that the search gets further allows this many more steps back, up to a maximum. */
const CREDIT_PER_OPERATION = 30;
const MIN_CREDIT = 2_000;
const MAX_CREDIT = 20_000;
/** Only this many of the latest crashed operations are tried. */
const MAX_CRASHED = 12;
const MAX_DEAD_END_BITS = 14;

/** Changes are tried in the order of their ranks: one of these preferences, plus a position in the history. */
const NEEDS_THIS_STATE = 0;
const LEAVES_WANTED_STATE = 2 ** 31;
const OTHER_CHANGE = 2 * 2 ** 31;
const CRASHED_LEAVES_WANTED_STATE = 3 * 2 ** 31;
const OTHER_CRASHED = 4 * 2 ** 31;
const NOTHING_TRIED = -1;
/** The rank of a legal observer. It changes nothing, so if it leads to a dead end, every other choice does too. */
const ALL_TRIED = Infinity;

function makeColumns(size: number) {
  return {
    /** The completed operations that are not placed, as a ring in order of invocation. */
    next: new Int32Array(size + 1),
    previous: new Int32Array(size + 1),
    /** The rows of the crashed changes, and by row whether one is placed. */
    crashed: new Int32Array(size),
    isUsed: new Uint8Array(size),
    /** By depth: the row, its rank, and the state before it. */
    order: new Int32Array(size),
    ranks: new Float64Array(size),
    states: new Int32Array(size),
  };
}

/** Reused, because allocating them would take longer than checking a short key. */
const shortKeyColumns = makeColumns(4096);
const deadEndHashes = new Int32Array(2 ** MAX_DEAD_END_BITS);

class GuidedSearch {
  readonly #moves: Moves;
  readonly #effort: Effort;
  readonly #columns: typeof shortKeyColumns;
  /** The sentinel of the ring. */
  readonly #head: number;
  readonly #crashedCount: number = 0;
  /** The bits of a hash that are not needed for its slot among the dead ends. */
  readonly #hashShift: number;
  #depth = 0;
  #state = INITIAL;
  #placedHash = 1;
  /** The number of crashed changes that were invoked before the furthest deadline so far. */
  #crashedBegun = 0;
  /** The unplaced operation that completes first. Only operations invoked before its completion can be next. */
  #due = 0;
  /** The next row to place, and its rank. */
  #choice = NONE;
  #rank = ALL_TRIED;

  constructor(moves: Moves, effort: Effort) {
    const { completed, leaves } = moves;
    const size = completed.length;
    this.#moves = moves;
    this.#effort = effort;
    this.#head = size;
    this.#columns = size <= shortKeyColumns.order.length ? shortKeyColumns : makeColumns(size);
    this.#hashShift = Math.max(32 - MAX_DEAD_END_BITS, Math.clz32(8 * size + 1));
    deadEndHashes.fill(0, 0, 2 ** (32 - this.#hashShift));
    const { next, previous, crashed, isUsed } = this.#columns;
    let last = size;
    for (let row = 0; row < size; row++) {
      isUsed[row] = 0;
      if (completed[row] !== NEVER) {
        next[last] = row;
        previous[row] = last;
        last = row;
      } else if (leaves[row] !== NONE) crashed[this.#crashedCount++] = row;
    }
    next[last] = size;
    previous[size] = last;
  }

  findOrder(): Int32Array | undefined {
    const { next, order } = this.#columns;
    let credit = MIN_CREDIT;
    let deepest = 0;
    let tried = NOTHING_TRIED;
    while (next[this.#head] !== this.#head) {
      this.#choose(tried);
      if (this.#choice === NONE) {
        if (this.#depth === 0 || --credit < 0) return undefined;
        tried = this.#stepBack();
        continue;
      }
      this.#place(this.#choice, this.#rank);
      tried = NOTHING_TRIED;
      if (this.#depth <= deepest) continue;
      deepest = this.#depth;
      credit = Math.min(MAX_CREDIT, credit + CREDIT_PER_OPERATION);
    }
    return order.slice(0, this.#depth);
  }

  /** Chooses the legal operation with the lowest rank after `tried`, if there is one. */
  #choose(tried: number): void {
    const { needs, leaves, invoked, completed } = this.#moves;
    const { next } = this.#columns;
    const head = this.#head;
    this.#choice = NONE;
    this.#rank = ALL_TRIED;
    if (tried === ALL_TRIED) return;
    let deadline = NEVER;
    for (let row = next[head]!; row !== head && invoked[row]! < deadline; row = next[row]!) {
      if (leaves[row] === NONE && (needs[row] === this.#state || needs[row] === NONE)) {
        this.#choice = row;
        return;
      }
      if (completed[row]! > deadline) continue;
      deadline = completed[row]!;
      this.#due = row;
    }
    const hash = this.#hash();
    if (deadEndHashes[hash >>> this.#hashShift] === hash) return;
    this.#chooseChange(tried, deadline);
    if (this.#choice === NONE) this.#chooseCrashed(tried, deadline);
  }

  #chooseChange(tried: number, deadline: number): void {
    const { needs, leaves, invoked, completed } = this.#moves;
    const { next } = this.#columns;
    const head = this.#head;
    const wanted = needs[this.#due];
    for (let row = next[head]!; row !== head && invoked[row]! < deadline; row = next[row]!) {
      if (leaves[row] === NONE) continue;
      if (needs[row] === this.#state) this.#consider(row, NEEDS_THIS_STATE + completed[row]!, tried);
      else if (needs[row] === NONE) {
        const preference = leaves[row] === wanted ? LEAVES_WANTED_STATE : OTHER_CHANGE;
        this.#consider(row, preference + completed[row]!, tried);
      }
    }
  }

  #chooseCrashed(tried: number, deadline: number): void {
    const { needs, leaves, invoked } = this.#moves;
    const { crashed, isUsed } = this.#columns;
    while (this.#crashedBegun < this.#crashedCount && invoked[crashed[this.#crashedBegun]!]! < deadline)
      this.#crashedBegun++;
    for (let i = Math.max(0, this.#crashedBegun - MAX_CRASHED); i < this.#crashedBegun; i++) {
      const row = crashed[i]!;
      if (isUsed[row] === 1 || invoked[row]! > deadline || leaves[row] === this.#state) continue;
      if (needs[row] !== NONE && needs[row] !== this.#state) continue;
      const preference = leaves[row] === needs[this.#due] ? CRASHED_LEAVES_WANTED_STATE : OTHER_CRASHED;
      this.#consider(row, preference + row, tried);
    }
  }

  #consider(row: number, rank: number, tried: number): void {
    if (rank <= tried || rank >= this.#rank) return;
    this.#choice = row;
    this.#rank = rank;
  }

  #place(row: number, rank: number): void {
    const { leaves, completed } = this.#moves;
    const { next, previous, isUsed, order, ranks, states } = this.#columns;
    order[this.#depth] = row;
    ranks[this.#depth] = rank;
    states[this.#depth] = this.#state;
    this.#depth++;
    if (leaves[row] !== NONE) this.#state = leaves[row]!;
    this.#placedHash ^= scramble(row);
    if (completed[row] === NEVER) isUsed[row] = 1;
    else {
      next[previous[row]!] = next[row]!;
      previous[next[row]!] = previous[row]!;
    }
    this.#effort.configurations++;
    this.#effort.spend(1);
  }

  /** Records a dead end, takes back the last operation and returns its rank. */
  #stepBack(): number {
    const { next, previous, isUsed, order, ranks, states } = this.#columns;
    const hash = this.#hash();
    deadEndHashes[hash >>> this.#hashShift] = hash;
    const row = order[--this.#depth]!;
    this.#state = states[this.#depth]!;
    this.#placedHash ^= scramble(row);
    if (this.#moves.completed[row] === NEVER) isUsed[row] = 0;
    else {
      next[previous[row]!] = row;
      previous[next[row]!] = row;
    }
    return ranks[this.#depth]!;
  }

  #hash(): number {
    return this.#placedHash ^ scramble(this.#head + this.#state);
  }
}

function scramble(number: number): number {
  const once = Math.imul(number + 1, 0x9e3779b1);
  return Math.imul(once ^ (once >>> 15), 0x85ebca6b) ^ (once >>> 13);
}
