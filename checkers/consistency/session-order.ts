// Infers the order in which the operations of all clients must have run, if they ran in one total order that
// preserves each client's order. Each operation's predecessors are stored as a vector clock. Two rules extend
// the order until nothing changes. For a read and another write of its key:
// - a write that comes before the read comes before the write that was read
// - a write that comes after the write that was read comes after the read

import { firstIndex } from '../first-index.ts';
import { pushTo } from '../push-to.ts';
import { orderByReads } from '../transactions/registers/order-by-reads.ts';
import { INITIAL, type RegisterReads, SKIP } from '../transactions/registers/register-reads.ts';
import { sessionPredecessors } from '../transactions/session-order.ts';
import type { TransactionTable } from '../transactions/transaction-table.ts';

/** The writes that one client made to one key, oldest first. */
interface ClientWrites {
  readonly client: number;
  readonly writes: number[];
}

/** Larger tables take more than 200 MB. */
const maxClockEntries = 50_000_000;

export class SessionOrder {
  readonly #table: TransactionTable;
  readonly #reads: RegisterReads;
  readonly #before: Int32Array;
  readonly #predecessors = new Map<number, number[]>();
  /** The second row of each pair in `#predecessors`, in the order in which they were added. */
  readonly #links: number[] = [];
  readonly #shouldStop: () => boolean;
  /** By row: its client, and its 1-based sequence number among that client's operations. */
  readonly #client: Int32Array;
  readonly #sequence: Int32Array;
  readonly #clients: number;
  /** By row and client: the sequence number of the client's last operation at or before the row. */
  readonly #clocks: Int32Array;
  readonly #writesOf: ClientWrites[][];

  /**
   * In each pair of `known`, the first row comes before the second. Returns undefined if there are too many
   * clients.
   */
  static of(
    table: TransactionTable,
    reads: RegisterReads,
    known: readonly (readonly [number, number])[],
    shouldStop: () => boolean,
  ): SessionOrder | undefined {
    const clients = new Set(table.process.subarray(0, table.size)).size;
    if (clients * table.size > maxClockEntries) return undefined;
    return new SessionOrder(table, reads, known, shouldStop, clients);
  }

  private constructor(
    table: TransactionTable,
    reads: RegisterReads,
    known: readonly (readonly [number, number])[],
    shouldStop: () => boolean,
    clients: number,
  ) {
    this.#table = table;
    this.#reads = reads;
    this.#shouldStop = shouldStop;
    this.#clients = clients;
    this.#before = sessionPredecessors(table, reads.committed);
    this.#client = new Int32Array(table.size);
    this.#sequence = new Int32Array(table.size);
    this.#clocks = new Int32Array(table.size * clients);
    this.#writesOf = Array.from({ length: table.keyCount }, () => []);
    for (const [first, second] of known) this.#link(first, second);
    this.#indexClients();
  }

  /**
   * Returns an order that satisfies all known constraints, `broken` if there is none, or `late` if time ran
   * out.
   */
  infer(): Int32Array | 'broken' | 'late' {
    for (;;) {
      const order = orderByReads(this.#table, this.#reads, this.#before, this.#predecessors);
      if (order === undefined) return 'broken';
      if (this.#shouldStop()) return 'late';
      for (const row of order) this.#mergeClocks(row);
      let isChanged = false;
      // Go backwards: whatever a client's last read precedes, its earlier reads precede too.
      for (let i = order.length - 1; i >= 0; i--) {
        const found = this.#inferFrom(order[i]!);
        if (found === 'broken') return 'broken';
        isChanged ||= found;
      }
      if (!isChanged) return order;
    }
  }

  /**
   * Orders the first row of each pair before the second and infers the consequences. Rolls back on a
   * contradiction.
   */
  inferWith(pairs: readonly (readonly [number, number])[]): Int32Array | 'broken' | 'late' {
    const last = this.#clocks.slice();
    const links = this.#links.length;
    for (const [first, second] of pairs) this.#addOrder(first, second);
    const order = this.infer();
    if (order !== 'broken') return order;
    this.#clocks.set(last);
    while (this.#links.length > links) this.#predecessors.get(this.#links.pop()!)!.pop();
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
      this.#sequence[row] = ++counts[client]!;
      this.#clocks[row * this.#clients + client] = this.#sequence[row]!;
      for (let op = firstOp[row]!; op < firstOp[row + 1]!; op++) {
        if (isWrite[op] === 0 || source[op] === SKIP) continue;
        const lists = this.#writesOf[opKey[op]!]!;
        const own = lists.find((each) => each.client === client);
        if (own === undefined) lists.push({ client, writes: [op] });
        else own.writes.push(op);
      }
    }
  }

  /** Merges the vector clocks of the row's direct predecessors into its own. */
  #mergeClocks(row: number): void {
    const { firstOp, isWrite } = this.#table;
    const { source, transactionOf } = this.#reads;
    const merge = (other: number): void => {
      const [to, from] = [row * this.#clients, other * this.#clients];
      for (let i = 0; i < this.#clients; i++) {
        if (this.#clocks[from + i]! > this.#clocks[to + i]!) this.#clocks[to + i] = this.#clocks[from + i]!;
      }
    };
    if (this.#before[row]! >= 0) merge(this.#before[row]!);
    for (let op = firstOp[row]!; op < firstOp[row + 1]!; op++) {
      if (isWrite[op] === 0 && source[op]! >= 0) merge(transactionOf[source[op]!]!);
    }
    for (const other of this.#predecessors.get(row) ?? []) merge(other);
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
        const seen = this.#clocks[row * this.#clients + client]! - Number(this.#client[row] === client);
        const earlier = transactionOf[writes[this.#firstAfter(writes, seen) - 1]!] ?? -1;
        if (earlier >= 0 && earlier !== writer) {
          if (writer < 0) return 'broken';
          isChanged = this.#addOrder(earlier, writer) || isChanged;
        }
        const later = transactionOf[writes[writer < 0 ? 0 : this.#firstOrderedAfter(writes, writer)]!] ?? -1;
        if (later >= 0 && later !== row) isChanged = this.#addOrder(row, later) || isChanged;
      }
    }
    return isChanged;
  }

  /** The index of a client's first write after this sequence number. */
  #firstAfter(writes: readonly number[], sequence: number): number {
    return firstIndex(
      writes.length,
      (i) => this.#sequence[this.#reads.transactionOf[writes[i]!]!]! > sequence,
    );
  }

  /** The index of the first write of a client that certainly comes after `writer`. */
  #firstOrderedAfter(writes: readonly number[], writer: number): number {
    return firstIndex(writes.length, (i) => {
      const row = this.#reads.transactionOf[writes[i]!]!;
      return row !== writer && this.#isBefore(writer, row);
    });
  }

  #isBefore(first: number, second: number): boolean {
    return this.#clocks[second * this.#clients + this.#client[first]!]! >= this.#sequence[first]!;
  }

  /** Orders `first` before `second`, and returns whether that was new. */
  #addOrder(first: number, second: number): boolean {
    if (this.#isBefore(first, second)) return false;
    this.#clocks[second * this.#clients + this.#client[first]!] = this.#sequence[first]!;
    this.#link(first, second);
    return true;
  }

  #link(first: number, second: number): void {
    this.#links.push(second);
    pushTo(this.#predecessors, second, first);
  }
}
