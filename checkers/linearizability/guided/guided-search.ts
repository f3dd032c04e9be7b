// A quick depth-first search for an order. It places the operation that has to complete first, or
// a change that makes it legal, and gives up as soon as that stops paying. It never refutes a history, and its order is verified like
// any other, so a poor choice or a collision of hashes only costs time.

import type { Algorithm } from '../algorithm.ts';
import { Effort } from '../search/effort.ts';
import { NEVER, NONE, type Subhistory } from '../subhistory.ts';
import { CRASHED_LEAVES_WANTED_STATE, type Guide, NOT_NOW } from './guide.ts';
import { ModelGuide } from './model-guide.ts';
import { MoveGuide } from './move-guide.ts';

export const guidedSearch: Algorithm = guidedBy((subhistory) => {
  const moves = subhistory.registerColumns?.() ?? subhistory.moves();
  return moves === undefined ? new ModelGuide(subhistory) : new MoveGuide(moves);
});

export function guidedBy(guideFor: <State>(subhistory: Subhistory<State>) => Guide): Algorithm {
  return {
    name: 'guided-search',
    applies: () => true,
    decide(subhistory, { budget }) {
      const effort = new Effort(budget, Infinity);
      const decision = effort.decide(() => {
        effort.allocate(subhistory.size * BYTES_PER_ROW);
        const search = new GuidedSearch(guideFor(subhistory), effort);
        const order = search.findOrder();
        return order === undefined
          ? { ...effort.undecided('limit'), reached: search.reached }
          : { validity: 'valid', order, configurations: effort.configurations };
      });
      // The general search may need less memory.
      return decision.validity === 'unknown' && decision.cause === 'memory'
        ? effort.undecided('limit')
        : decision;
    },
  };
}

const BYTES_PER_ROW = 30;
/** Each operation that the search gets further allows this many more steps back, up to a maximum. */
const CREDIT_PER_OPERATION = 30;
const MIN_CREDIT = 2_000;
const MAX_CREDIT = 20_000;
/** Only this many of the latest crashed operations are tried, unless an older one gets the search further than ever. */
const MAX_CRASHED = 12;
const MAX_DEAD_END_BITS = 14;

/** Changes are tried in the order of their ranks: the guide's preference times this, plus a position in the history. */
const RANKS_PER_PREFERENCE = 2 ** 31;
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
    /** By depth: the row and its rank. */
    order: new Int32Array(size),
    ranks: new Float64Array(size),
  };
}

/** Reused, because allocating them would take longer than checking a short key. */
const shortKeyColumns = makeColumns(4096);
const deadEndHashes = new Int32Array(2 ** MAX_DEAD_END_BITS);

class GuidedSearch {
  /** The furthest deadline so far. */
  reached = -1;
  readonly #guide: Guide;
  readonly #effort: Effort;
  readonly #columns: typeof shortKeyColumns;
  /** The sentinel of the ring. */
  readonly #head: number;
  readonly #crashedCount: number = 0;
  /** The bits of a hash that are not needed for its slot among the dead ends. */
  readonly #hashShift: number;
  #depth = 0;
  #deepest = 0;
  /** The furthest deadline at which all crashed operations were considered. */
  #furthestRecall = -1;
  #deepestDeadEnd = -1;
  #placedHash = 1;
  /** The number of crashed changes that were invoked before the furthest deadline so far. */
  #crashedBegun = 0;
  /** The unplaced operation that completes first. Only operations invoked before its completion can be next. */
  #due = 0;
  /** The next row to place, and its rank. */
  #choice = NONE;
  #rank = ALL_TRIED;

  constructor(guide: Guide, effort: Effort) {
    const { completed } = guide;
    const size = completed.length;
    this.#guide = guide;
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
      } else if (guide.mayChange(row)) crashed[this.#crashedCount++] = row;
    }
    next[last] = size;
    previous[size] = last;
  }

  findOrder(): Int32Array | undefined {
    const { next, order } = this.#columns;
    let credit = MIN_CREDIT;
    let tried = NOTHING_TRIED;
    while (next[this.#head] !== this.#head) {
      this.#effort.spend(1);
      this.#choose(tried);
      if (this.#choice === NONE) {
        if (this.#depth === 0 || --credit < 0) return undefined;
        tried = this.#stepBack();
        continue;
      }
      tried = this.#place(this.#choice, this.#rank) ? NOTHING_TRIED : this.#rank;
      if (this.#depth <= this.#deepest) continue;
      this.#deepest = this.#depth;
      credit = Math.min(MAX_CREDIT, credit + CREDIT_PER_OPERATION);
    }
    return order.slice(0, this.#depth);
  }

  /** Chooses the operation with the lowest rank after `tried`, if there is one. */
  #choose(tried: number): void {
    const guide = this.#guide;
    const { invoked, completed } = guide;
    const { next } = this.#columns;
    const head = this.#head;
    this.#choice = NONE;
    this.#rank = ALL_TRIED;
    if (tried === ALL_TRIED) return;
    let deadline = NEVER;
    for (let row = next[head]!; row !== head && invoked[row]! < deadline; row = next[row]!) {
      if (tried === NOTHING_TRIED && guide.observes(row)) {
        this.#choice = row;
        return;
      }
      if (completed[row]! > deadline) continue;
      deadline = completed[row]!;
      this.#due = row;
    }
    this.reached = Math.max(this.reached, deadline);
    if (tried === NOTHING_TRIED && this.#isDeadEnd()) return;
    for (let row = next[head]!; row !== head && invoked[row]! < deadline; row = next[row]!)
      if (guide.mayChange(row)) this.#consider(row, completed[row]!, tried);
    if (this.#rank >= CRASHED_LEAVES_WANTED_STATE * RANKS_PER_PREFERENCE)
      this.#chooseCrashed(tried, deadline);
  }

  #isDeadEnd(): boolean {
    // No dead end is this deep, and a model's key may be costly.
    if (this.#depth > this.#deepestDeadEnd) return false;
    const hash = this.#hash();
    return deadEndHashes[hash >>> this.#hashShift] === hash;
  }

  #chooseCrashed(tried: number, deadline: number): void {
    const { invoked } = this.#guide;
    const { crashed, isUsed } = this.#columns;
    while (this.#crashedBegun < this.#crashedCount && invoked[crashed[this.#crashedBegun]!]! < deadline)
      this.#crashedBegun++;
    if (deadline > this.#furthestRecall) this.#recallCrashed(deadline);
    for (let i = Math.max(0, this.#crashedBegun - MAX_CRASHED); i < this.#crashedBegun; i++) {
      const row = crashed[i]!;
      if (isUsed[row] === 0 && invoked[row]! < deadline) this.#consider(row, row, tried);
    }
  }

  /** Makes the last crashed operation that the due one needs count as the latest. */
  #recallCrashed(deadline: number): void {
    const { crashed, isUsed } = this.#columns;
    this.#furthestRecall = deadline;
    for (let i = this.#crashedBegun - 1; i >= 0; i--) {
      const row = crashed[i]!;
      this.#effort.spend(1);
      if (isUsed[row] === 1 || this.#guide.preference(row, this.#due) !== CRASHED_LEAVES_WANTED_STATE)
        continue;
      crashed.copyWithin(i, i + 1, this.#crashedBegun);
      crashed[this.#crashedBegun - 1] = row;
      return;
    }
  }

  #consider(row: number, position: number, tried: number): void {
    const preference = this.#guide.preference(row, this.#due);
    const rank = preference * RANKS_PER_PREFERENCE + position;
    if (preference === NOT_NOW || rank <= tried || rank >= this.#rank) return;
    this.#choice = row;
    this.#rank = rank;
  }

  #place(row: number, rank: number): boolean {
    if (!this.#guide.place(row)) return false;
    const { completed } = this.#guide;
    const { next, previous, isUsed, order, ranks } = this.#columns;
    order[this.#depth] = row;
    ranks[this.#depth] = rank;
    this.#depth++;
    this.#placedHash ^= scramble(row);
    if (completed[row] === NEVER) isUsed[row] = 1;
    else {
      next[previous[row]!] = next[row]!;
      previous[next[row]!] = previous[row]!;
    }
    this.#effort.configurations++;
    this.#effort.spend(1);
    return true;
  }

  /** Records a dead end, takes back the last operation and returns its rank. */
  #stepBack(): number {
    const { next, previous, isUsed, order, ranks } = this.#columns;
    const hash = this.#hash();
    deadEndHashes[hash >>> this.#hashShift] = hash;
    this.#deepestDeadEnd = Math.max(this.#deepestDeadEnd, this.#depth);
    const row = order[--this.#depth]!;
    this.#guide.takeBack();
    this.#placedHash ^= scramble(row);
    if (this.#guide.completed[row] === NEVER) isUsed[row] = 0;
    else {
      next[previous[row]!] = row;
      previous[next[row]!] = row;
    }
    return ranks[this.#depth]!;
  }

  #hash(): number {
    return this.#placedHash ^ scramble(this.#head + this.#guide.stateHash());
  }
}

function scramble(number: number): number {
  const once = Math.imul(number + 1, 0x9e3779b1);
  return Math.imul(once ^ (once >>> 15), 0x85ebca6b) ^ (once >>> 13);
}
