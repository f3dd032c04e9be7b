// Finds out in which order the operations of all clients must have run, if they ran in one order that keeps the order of each client.
//
// What each operation must follow is kept as one number for each client. Two rules extend it until nothing changes. For a read and
// another write of its key:
//
// - a write that comes before the read comes before the write that was read
// - a write that comes after the write that was read comes after the read

import { firstIndex } from '../first-index.ts';
import { pushTo } from '../push-to.ts';
import { orderByReads } from '../transactions/registers/order-by-reads.ts';
import { INITIAL, type RegisterReads, SKIP } from '../transactions/registers/register-reads.ts';
import { sessionPredecessors } from '../transactions/session-order.ts';
import type { TransactionTable } from '../transactions/transaction-table.ts';

/** The writes that one client made to one key, oldest first. */
interface WritesOfClient {
  readonly client: number;
  readonly writes: number[];
}

/** Larger tables take more than 200 MB. */
const maxNumbers = 50_000_000;

export class SessionOrder {
  readonly #table: TransactionTable;
  readonly #reads: RegisterReads;
  readonly #before: Int32Array;
  readonly #others = new Map<number, number[]>();
  /** The second row of each pair in `#others`, in the order in which they were added. */
  readonly #links: number[] = [];
  readonly #isOver: () => boolean;
  /** By row: its client, and its place among the operations of that client, from 1. */
  readonly #client: Int32Array;
  readonly #place: Int32Array;
  readonly #clients: number;
  /** By row and client: the place of the last operation that comes before the row or is the row. */
  readonly #last: Int32Array;
  readonly #writesOf: WritesOfClient[][];

  /** `known`: rows of which the first comes before the second. Undefined if the clients are too many. */
  static of(
    table: TransactionTable,
    reads: RegisterReads,
    known: readonly (readonly [number, number])[],
    isOver: () => boolean,
  ): SessionOrder | undefined {
    const clients = new Set(table.process.subarray(0, table.size)).size;
    if (clients * table.size > maxNumbers) return undefined;
    return new SessionOrder(table, reads, known, isOver, clients);
  }

  private constructor(
    table: TransactionTable,
    reads: RegisterReads,
    known: readonly (readonly [number, number])[],
    isOver: () => boolean,
    clients: number,
  ) {
    this.#table = table;
    this.#reads = reads;
    this.#isOver = isOver;
    this.#clients = clients;
    this.#before = sessionPredecessors(table, reads.committed);
    this.#client = new Int32Array(table.size);
    this.#place = new Int32Array(table.size);
    this.#last = new Int32Array(table.size * clients);
    this.#writesOf = Array.from({ length: table.keyCount }, () => []);
    for (const [first, second] of known) this.#link(first, second);
    this.#indexClients();
  }

  /** Returns an order that keeps everything that is known. `broken`: there is none. */
  infer(): Int32Array | 'broken' | 'late' {
    for (;;) {
      const order = orderByReads(this.#table, this.#reads, this.#before, this.#others);
      if (order === undefined) return 'broken';
      if (this.#isOver()) return 'late';
      for (const row of order) this.#follow(row);
      let isChanged = false;
      // From the end, because what the last read of a client precedes, the earlier ones do too.
      for (let i = order.length - 1; i >= 0; i--) {
        const found = this.#inferFrom(order[i]!);
        if (found === 'broken') return 'broken';
        isChanged ||= found;
      }
      if (!isChanged) return order;
    }
  }

  /** Adds pairs of rows of which the first comes before the second, and infers what follows. Adds nothing if that is contradictory. */
  inferWith(pairs: readonly (readonly [number, number])[]): Int32Array | 'broken' | 'late' {
    const last = this.#last.slice();
    const links = this.#links.length;
    for (const [first, second] of pairs) this.#precede(first, second);
    const order = this.infer();
    if (order !== 'broken') return order;
    this.#last.set(last);
    while (this.#links.length > links) this.#others.get(this.#links.pop()!)!.pop();
    return order;
  }

  #indexClients(): void {
    const { process, invoked, size, firstOp, isWrite, opKey } = this.#table;
    const { committed, source } = this.#reads;
    const numbers = new Map<number, number>();
    const counts = new Int32Array(this.#clients);
    const rows = Array.from({ length: size }, (_, row) => row).filter((row) => committed[row] === 1);
    for (const row of rows.sort((a, b) => invoked[a]! - invoked[b]!)) {
      const client = numbers.get(process[row]!) ?? numbers.size;
      numbers.set(process[row]!, client);
      this.#client[row] = client;
      this.#place[row] = ++counts[client]!;
      this.#last[row * this.#clients + client] = this.#place[row]!;
      for (let op = firstOp[row]!; op < firstOp[row + 1]!; op++) {
        if (isWrite[op] === 0 || source[op] === SKIP) continue;
        const lists = this.#writesOf[opKey[op]!]!;
        const own = lists.find((each) => each.client === client);
        if (own === undefined) lists.push({ client, writes: [op] });
        else own.writes.push(op);
      }
    }
  }

  /** Takes over what the direct predecessors follow. */
  #follow(row: number): void {
    const { firstOp, isWrite } = this.#table;
    const { source, transactionOf } = this.#reads;
    const take = (other: number): void => {
      const [to, from] = [row * this.#clients, other * this.#clients];
      for (let i = 0; i < this.#clients; i++) {
        if (this.#last[from + i]! > this.#last[to + i]!) this.#last[to + i] = this.#last[from + i]!;
      }
    };
    if (this.#before[row]! >= 0) take(this.#before[row]!);
    for (let op = firstOp[row]!; op < firstOp[row + 1]!; op++) {
      if (isWrite[op] === 0 && source[op]! >= 0) take(transactionOf[source[op]!]!);
    }
    for (const other of this.#others.get(row) ?? []) take(other);
  }

  /** Applies both rules to the reads of a row. */
  #inferFrom(row: number): boolean | 'broken' {
    const { firstOp, isWrite, opKey } = this.#table;
    const { source, transactionOf } = this.#reads;
    let isChanged = false;
    for (let op = firstOp[row]!; op < firstOp[row + 1]!; op++) {
      if (isWrite[op] === 1 || source[op] === SKIP) continue;
      const writer = source[op] === INITIAL ? -1 : transactionOf[source[op]!]!;
      for (const { client, writes } of this.#writesOf[opKey[op]!]!) {
        const seen = this.#last[row * this.#clients + client]! - Number(this.#client[row] === client);
        const earlier = transactionOf[writes[this.#firstAfter(writes, seen) - 1]!] ?? -1;
        if (earlier >= 0 && earlier !== writer) {
          if (writer < 0) return 'broken';
          isChanged = this.#precede(earlier, writer) || isChanged;
        }
        const later = transactionOf[writes[writer < 0 ? 0 : this.#firstBehind(writes, writer)]!] ?? -1;
        if (later >= 0 && later !== row) isChanged = this.#precede(row, later) || isChanged;
      }
    }
    return isChanged;
  }

  /** The index of the first write of a client after this place. */
  #firstAfter(writes: readonly number[], place: number): number {
    return firstIndex(writes.length, (i) => this.#place[this.#reads.transactionOf[writes[i]!]!]! > place);
  }

  /** The index of the first write of a client that certainly comes after `writer`. */
  #firstBehind(writes: readonly number[], writer: number): number {
    return firstIndex(writes.length, (i) => {
      const row = this.#reads.transactionOf[writes[i]!]!;
      return row !== writer && this.#isBefore(writer, row);
    });
  }

  #isBefore(first: number, second: number): boolean {
    return this.#last[second * this.#clients + this.#client[first]!]! >= this.#place[first]!;
  }

  /** Returns whether this was new. */
  #precede(first: number, second: number): boolean {
    if (this.#isBefore(first, second)) return false;
    this.#last[second * this.#clients + this.#client[first]!] = this.#place[first]!;
    this.#link(first, second);
    return true;
  }

  #link(first: number, second: number): void {
    this.#links.push(second);
    pushTo(this.#others, second, first);
  }
}
