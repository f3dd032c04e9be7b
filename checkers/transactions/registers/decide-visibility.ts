// Checks whether the transactions have one order in which each read returns the newest of all writes that
// must be visible to it (AWDIT). Levels and session guarantees differ only in which writes these are. An
// order is guessed, and only reads that do not return the newest write in it are examined. A visible write in
// between corrects the order.

import { cycleThrough } from '../graph/ancestor-search.ts';
import { IntegerLists } from '../graph/integer-lists.ts';
import { type Edge, type Precedence, positionsIn, sortVertices } from '../graph/precedence.ts';
import type { LevelDecision } from '../levels.ts';
import type { RowPair, TransactionTable } from '../transaction-table.ts';
import type { ShouldStop } from '../work-limit.ts';
import { INITIAL, type RegisterReads, SKIP } from './register-reads.ts';
import { withEarlyReads } from './with-early-reads.ts';

export interface Visibility {
  /**
   * Called before reads of `t` are examined. Only writes from this position of the guessed order on are asked for. Returns the number
   * of steps.
   */
  readonly enter: (t: number, from: number) => number;
  /** Whether the reads of `t` have to return what `writer` wrote, or something newer. */
  readonly isVisible: (writer: number, t: number) => boolean;
  /** The rows through which a writer is visible to the transaction that was entered last. */
  readonly witnessesOf: (writer: number) => readonly number[];
}

interface VisibilityRules {
  /** By transaction: the one before it in its session, or -1. */
  readonly before: Int32Array;
  /** Other pairs of transactions of which the first certainly comes before the second. */
  readonly known: readonly RowPair[];
  /** By transaction: its position in the guessed order. Called for each guess. */
  readonly visibilityIn: (position: Int32Array) => Visibility;
}

const stepsPerReport = 1_000;

export function decideVisibility(
  table: TransactionTable,
  reads: RegisterReads,
  rules: VisibilityRules,
  shouldStop: ShouldStop,
): LevelDecision {
  return new VisibilityCheck(table, reads, rules, shouldStop).run();
}

/** Each transaction follows those that it read from, and the one that `before` names. */
export function readsFrom(
  { size, opCount, isWrite }: TransactionTable,
  { source, transactionOf, committed }: RegisterReads,
  before: Int32Array,
): Precedence {
  const predecessors = new IntegerLists(size);
  for (let op = opCount - 1; op >= 0; op--) {
    if (isWrite[op] === 0 && source[op]! >= 0 && committed[transactionOf[op]!] === 1)
      predecessors.add(transactionOf[op]!, transactionOf[source[op]!]!);
  }
  return { previous: before, predecessors };
}

class VisibilityCheck {
  readonly #table: TransactionTable;
  readonly #reads: RegisterReads;
  readonly #rules: VisibilityRules;
  readonly #shouldStop: ShouldStop;
  readonly #graph: Precedence;
  /** The number of the graph's first edge that is a correction, and from there on the reader behind each edge. */
  readonly #firstCorrection: number;
  readonly #readers: number[] = [];
  /** In the guessed order so far: the newest write by key, and the one before it by write. */
  readonly #newest: Int32Array;
  readonly #older: Int32Array;
  #position: Int32Array = new Int32Array();
  #steps = 0;

  constructor(table: TransactionTable, reads: RegisterReads, rules: VisibilityRules, shouldStop: ShouldStop) {
    this.#table = table;
    this.#reads = reads;
    this.#rules = rules;
    this.#shouldStop = shouldStop;
    this.#graph = readsFrom(table, reads, rules.before);
    for (const [first, second] of rules.known) this.#graph.predecessors.add(second, first);
    this.#firstCorrection = this.#graph.predecessors.count;
    this.#newest = new Int32Array(table.keyCount);
    this.#older = new Int32Array(table.opCount);
  }

  run(): LevelDecision {
    // Each round adds at least one of finitely many edges.
    for (;;) {
      const order = sortVertices(this.#graph);
      if ('from' in order) return { verdict: 'broken', findRows: () => this.#rowsOfCycle(order) };
      const edges = this.#graph.predecessors.count;
      this.#steps += order.length + edges;
      const decision = this.#examine(withEarlyReads(this.#table, this.#graph, order));
      if (decision !== undefined) return decision;
      if (this.#graph.predecessors.count === edges) return { verdict: 'holds' };
    }
  }

  /** Adds the corrections that the order needs. Returns a decision only if the check ends here. */
  #examine(order: Int32Array): LevelDecision | undefined {
    const { firstOp } = this.#table;
    const { committed } = this.#reads;
    this.#position = positionsIn(order);
    this.#newest.fill(-1);
    const visibility = this.#rules.visibilityIn(this.#position);
    for (let i = 0; i < order.length; i++) {
      const t = order[i]!;
      if (committed[t] === 0) continue;
      this.#steps += 1 + firstOp[t + 1]! - firstOp[t]!;
      if (i === 0 || this.#steps > stepsPerReport) {
        if (this.#shouldStop(this.#steps)) return { verdict: 'unknown', progress: i / order.length };
        this.#steps = 0;
      }
      const oldest = this.#oldestMissed(t, i);
      if (oldest < i) {
        this.#steps += visibility.enter(t, oldest);
        const writer = this.#addCorrections(t, visibility);
        if (writer >= 0) return { verdict: 'broken', findRows: () => this.#rowsOfMiss(t, writer) };
      }
      this.#applyWrites(t);
    }
    return undefined;
  }

  #applyWrites(t: number): void {
    const { isWrite, opKey, firstOp } = this.#table;
    const { source } = this.#reads;
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      if (isWrite[op] === 0 || source[op] === SKIP) continue;
      this.#older[op] = this.#newest[opKey[op]!]!;
      this.#newest[opKey[op]!] = op;
    }
  }

  /** The lowest position of a write that a read of `t` missed; `current` if there is none. */
  #oldestMissed(t: number, current: number): number {
    const { isWrite, opKey, firstOp } = this.#table;
    const { source, transactionOf } = this.#reads;
    let oldest = current;
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      if (isWrite[op] === 1 || source[op] === SKIP) continue;
      for (let write = this.#newest[opKey[op]!]!; this.#isMissed(write, op); write = this.#older[write]!) {
        oldest = Math.min(oldest, this.#position[transactionOf[write]!]!);
        this.#steps += 2;
      }
    }
    return oldest;
  }

  /** Whether the write is newer in the guessed order than what the operation read. */
  #isMissed(write: number, read: number): boolean {
    const { source, transactionOf } = this.#reads;
    if (write < 0 || write === source[read]) return false;
    if (source[read] === INITIAL) return true;
    return this.#position[transactionOf[write]!]! > this.#position[transactionOf[source[read]!]!]!;
  }

  /** Returns a visible writer of a key whose initial value `t` read, which no order can correct; otherwise -1. */
  #addCorrections(t: number, { isVisible }: Visibility): number {
    const { isWrite, opKey, firstOp } = this.#table;
    const { source, transactionOf } = this.#reads;
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      if (isWrite[op] === 1 || source[op] === SKIP) continue;
      for (let write = this.#newest[opKey[op]!]!; this.#isMissed(write, op); write = this.#older[write]!) {
        const writer = transactionOf[write]!;
        if (!isVisible(writer, t)) continue;
        if (source[op] === INITIAL) return writer;
        this.#graph.predecessors.add(transactionOf[source[op]!]!, writer);
        this.#readers.push(t);
      }
    }
    return -1;
  }

  #rowsOfMiss(
    reader: number,
    writer: number,
    visibility = this.#rules.visibilityIn(this.#position),
  ): number[] {
    visibility.enter(reader, this.#position[writer]!);
    return [reader, writer, ...visibility.witnessesOf(writer)];
  }

  #rowsOfCycle(edge: Edge): number[] {
    const cycle = cycleThrough(this.#graph, edge);
    const visibility = this.#rules.visibilityIn(this.#position);
    return cycle.flatMap((from, i) => {
      const reader = this.#readerBehind({ from, to: cycle[(i + 1) % cycle.length]! });
      return reader === undefined ? from : this.#rowsOfMiss(reader, from, visibility);
    });
  }

  /** Undefined if the edge is not a correction. */
  #readerBehind({ from, to }: Edge): number | undefined {
    const { first, next, item } = this.#graph.predecessors;
    let oldest = -1;
    for (let at = first[to]!; at >= 0; at = next[at]!) if (item[at] === from) oldest = at;
    return this.#readers[oldest - this.#firstCorrection];
  }
}
