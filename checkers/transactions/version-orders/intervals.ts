// States an isolation level of register transactions as a scheduling problem: order the vertices of a graph so that the intervals of
// each group do not overlap.
//
// A transaction is a vertex. A version is an interval from its writer to its last reader, and the versions of a key are a group.
// Under snapshot isolation, a transaction is two vertices, of which the first reads and the second writes. The stretch between them is
// an interval too, in a second group for each key that it writes (Biswas and Enea).

import { IntegerLists } from '../graph/integer-lists.ts';
import type { Precedence } from '../graph/precedence.ts';
import { INITIAL, type RegisterReads, SKIP } from '../registers/register-reads.ts';
import { sessionPredecessors } from '../session-order.ts';
import { NEVER, type RowPair, type TransactionTable } from '../transaction-table.ts';

export interface OrderRules {
  /** Allows two anti-dependencies in a row, but no concurrent writers of a key. */
  readonly snapshots?: boolean;
  readonly time?: 'sessions' | 'real time' | undefined;
  /** Pairs of rows of which the first certainly comes before the second. */
  readonly known?: readonly RowPair[];
}

/** The start of an initial version, which comes before all vertices. */
export const BEGINNING = -1;

export class Intervals implements Precedence {
  readonly previous: Int32Array;
  readonly predecessors: IntegerLists;
  /** The interval with the number of a group is its initial one. */
  readonly groups: number;
  /** By interval. */
  readonly group: Int32Array;
  readonly start: Int32Array;
  /** By interval: the vertices of which the last ends it. */
  readonly ends: IntegerLists;
  /** By vertex: the intervals that it starts, and those that it is an end of. */
  readonly starting: IntegerLists;
  readonly ending: IntegerLists;
  readonly #table: TransactionTable;
  readonly #verticesPerRow: number;
  /** By group: the number of its intervals, other than the initial one. */
  readonly #writes: Int32Array;
  #count: number;

  constructor(table: TransactionTable, reads: RegisterReads, { snapshots, time, known = [] }: OrderRules) {
    const perRow = snapshots === true ? 2 : 1;
    const size = (perRow + (time === 'real time' ? 1 : 0)) * table.size;
    const writes = table.writeCount;
    const intervals = perRow * (table.keyCount + writes);
    const ends = table.opCount + (perRow - 2) * writes;
    this.#table = table;
    this.#verticesPerRow = perRow;
    this.previous = new Int32Array(size).fill(-1);
    this.predecessors = new IntegerLists(size, table.opCount - writes);
    this.groups = this.#count = perRow * table.keyCount;
    this.#writes = new Int32Array(this.groups);
    this.group = new Int32Array(intervals);
    this.start = new Int32Array(intervals).fill(BEGINNING);
    this.ends = new IntegerLists(intervals, ends);
    this.starting = new IntegerLists(size, perRow * writes);
    this.ending = new IntegerLists(size, ends);
    this.#addReads(reads, this.#addWrites(reads));
    for (const [before, after] of known) this.predecessors.add(this.#readsAt(after), this.#writesAt(before));
    if (snapshots === true) {
      for (let t = 0; t < table.size; t++) this.previous[this.#writesAt(t)] = this.#readsAt(t);
    }
    if (time === 'sessions') this.#addSessions(reads);
    if (time === 'real time') this.#addRealTime(reads);
  }

  /** Leaves out the vertices that are not transactions. */
  rowsOf(vertices: readonly number[]): number[] {
    return vertices.map((vertex) => this.#rowOf(vertex)).filter((t) => t >= 0 && t < this.#table.size);
  }

  /** The intervals of the same write, which have the same order as those of any other write of the key. */
  partsOf(interval: number): readonly number[] {
    return this.#verticesPerRow === 2 ? [interval & ~1, interval | 1] : [interval];
  }

  /** Whether the writer of one interval had completed when that of the other was invoked. */
  isEarlierInRealTime(a: number, b: number): boolean {
    const { completed, invoked } = this.#table;
    return completed[this.#rowOf(this.start[a]!)]! < invoked[this.#rowOf(this.start[b]!)]!;
  }

  #rowOf(vertex: number): number {
    return Math.floor(vertex / this.#verticesPerRow);
  }

  #readsAt(t: number): number {
    return this.#verticesPerRow * t;
  }

  #writesAt(t: number): number {
    return this.#verticesPerRow * (t + 1) - 1;
  }

  #addInterval(group: number, start: number): number {
    const interval = this.#count++;
    this.group[interval] = group;
    this.#writes[group]!++;
    this.start[interval] = start;
    this.starting.add(start, interval);
    return interval;
  }

  #addEnd(interval: number, vertex: number): void {
    this.ends.add(interval, vertex);
    this.ending.add(vertex, interval);
  }

  /** Returns the interval of each write. */
  #addWrites({ source, transactionOf, committed }: RegisterReads): Int32Array {
    const { opCount, isWrite, opKey, keyCount } = this.#table;
    const intervalOf = new Int32Array(opCount);
    for (let op = 0; op < opCount; op++) {
      const t = transactionOf[op]!;
      if (isWrite[op] === 0 || source[op] === SKIP || committed[t] === 0) continue;
      intervalOf[op] = this.#addInterval(opKey[op]!, this.#writesAt(t));
      if (this.#verticesPerRow === 2)
        this.#addEnd(this.#addInterval(keyCount + opKey[op]!, this.#readsAt(t)), this.#writesAt(t));
    }
    return intervalOf;
  }

  #addReads({ source, transactionOf, committed }: RegisterReads, intervalOf: Int32Array): void {
    const { opCount, isWrite, opKey } = this.#table;
    for (let op = 0; op < opCount; op++) {
      const write = source[op]!;
      if (isWrite[op] === 1 || write === SKIP || committed[transactionOf[op]!] === 0) continue;
      const reader = this.#readsAt(transactionOf[op]!);
      if (write === INITIAL) {
        this.#addEnd(opKey[op]!, reader);
        continue;
      }
      this.predecessors.add(reader, this.#writesAt(transactionOf[write]!));
      // Nothing can replace the only write of a key, such as an element of a set.
      if (this.#writes[opKey[op]!]! > 1) this.#addEnd(intervalOf[write]!, reader);
    }
  }

  #addSessions({ committed }: RegisterReads): void {
    const before = sessionPredecessors(this.#table, committed);
    for (let t = 0; t < before.length; t++) {
      if (before[t]! >= 0) this.previous[this.#readsAt(t)] = this.#writesAt(before[t]!);
    }
  }

  /** Adds a chain of moments, each of which follows some completions and precedes the next invocations. */
  #addRealTime({ committed }: RegisterReads): void {
    const { size, events, invoked, completed } = this.#table;
    const rowAt = new Int32Array(events).fill(-1);
    for (let t = 0; t < size; t++) {
      if (committed[t] === 0) continue;
      rowAt[invoked[t]!] = t;
      if (completed[t] !== NEVER) rowAt[completed[t]!] = t;
    }
    let moment = -1;
    let isPassed = true;
    for (let event = 0; event < events; event++) {
      const t = rowAt[event]!;
      if (t < 0) continue;
      if (event === invoked[t]) {
        if (moment >= 0) this.predecessors.add(this.#readsAt(t), moment);
        isPassed = true;
        continue;
      }
      if (isPassed) {
        const next = Math.max(moment + 1, this.#verticesPerRow * size);
        this.previous[next] = moment;
        moment = next;
        isPassed = false;
      }
      this.predecessors.add(moment, this.#writesAt(t));
    }
  }
}
