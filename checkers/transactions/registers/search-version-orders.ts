// Decides a level for up to a few thousand register transactions. Either of two writers of a key may come first. Orders
// that would close a cycle are pruned until a fixed point is reached, and the rest are searched. The worst case is
// exponential.

import { pushTo } from '../../push-to.ts';
import type { LevelVerdict } from '../levels.ts';
import type { TransactionTable } from '../transaction-table.ts';
import type { ShouldStop } from './decide-level.ts';
import { Reachability } from './reachability.ts';
import { INITIAL, type RegisterReads, SKIP } from './register-reads.ts';

export interface SearchRules {
  /** Allows two anti-dependencies in a row, but no concurrent writers of a key. */
  readonly snapshots?: boolean;
  readonly time?: 'sessions' | 'real time' | undefined;
}

/** A range of rows to check. If they violate a level, so does the whole history. */
export interface Rows {
  readonly from: number;
  readonly to: number;
}

interface Writer {
  readonly vertex: number;
  readonly op: number;
}

interface VersionOrderLimits {
  readonly rows?: Rows;
  /** The number of partial version orders to try before the result is unknown. */
  readonly orders?: number;
  readonly shouldStop: ShouldStop;
}

/** The maximum recursion depth. Each level keeps a graph of up to 2 MB. */
const maxDepth = 200;

export function searchVersionOrders(
  table: TransactionTable,
  reads: RegisterReads,
  { snapshots = false, time }: SearchRules,
  { rows = { from: 0, to: table.size }, orders = 20_000, shouldStop }: VersionOrderLimits,
): LevelVerdict {
  const { process, invoked, completed } = table;
  const { members, writers, readers, initialReaders, pairs } = indexRows(table, reads, rows);
  let budget = orders;

  const whole = new DependencyPaths(members.length, snapshots);
  return addCertainEdges(whole) ? solve(whole, openPairs()) : 'broken';

  /** Adds all edges that are certain. Returns false if they form a cycle. */
  function addCertainEdges(graph: DependencyPaths): boolean {
    if (!pairs.every(([writer, reader]) => graph.addPrecedence(writer, reader))) return false;
    for (const [key, list] of initialReaders) {
      for (const writer of writers.get(key) ?? []) {
        if (!list.every((reader) => graph.addAntiDependency(reader, writer.vertex))) return false;
      }
    }
    if (time === undefined) return true;
    return members.every((s, a) =>
      members.every((t, b) => {
        const isBefore =
          time === 'sessions'
            ? process[s] === process[t] && invoked[s]! < invoked[t]!
            : completed[s]! < invoked[t]!;
        return !isBefore || graph.addPrecedence(a, b);
      }),
    );
  }

  function openPairs(): (readonly [Writer, Writer])[] {
    return [...writers.values()].flatMap((list) =>
      list.flatMap((b, i) => list.slice(0, i).map((a) => [a, b] as const)),
    );
  }

  function canPrecede(graph: DependencyPaths, a: Writer, b: Writer): boolean {
    if (graph.has(b.vertex, a.vertex)) return false;
    return (readers.get(a.op) ?? []).every((reader) => !graph.hasAfterMiss(b.vertex, reader));
  }

  function addOrder(graph: DependencyPaths, a: Writer, b: Writer): boolean {
    return (
      graph.addPrecedence(a.vertex, b.vertex) &&
      (readers.get(a.op) ?? []).every((reader) => graph.addAntiDependency(reader, b.vertex))
    );
  }

  /**
   * Orders all pairs for which only one order is possible. Returns the others, or undefined if a pair has no
   * order.
   */
  function propagate(
    graph: DependencyPaths,
    pairs: (readonly [Writer, Writer])[],
  ): (readonly [Writer, Writer])[] | undefined {
    let open = pairs;
    for (let before = -1; before !== open.length;) {
      before = open.length;
      const rest: (readonly [Writer, Writer])[] = [];
      for (const pair of open) {
        const [a, b] = pair;
        const isForward = canPrecede(graph, a, b);
        const isBackward = canPrecede(graph, b, a);
        if (isForward && isBackward) rest.push(pair);
        else if (!(isForward ? addOrder(graph, a, b) : addOrder(graph, b, a))) return undefined;
      }
      open = rest;
    }
    return open;
  }

  function solve(graph: DependencyPaths, pairs: (readonly [Writer, Writer])[], depth = 0): LevelVerdict {
    if (budget-- <= 0 || depth > maxDepth || shouldStop()) return 'unknown';
    const open = propagate(graph, pairs);
    if (open === undefined) return 'broken';
    // Rows are in the order of completion, which is the likely one. The pair that contradicts it is decided next.
    const guess = graph.copy();
    const conflict = open.find(
      ([a, b]) => !(canPrecede(guess, a, b) ? addOrder(guess, a, b) : addOrder(guess, b, a)),
    );
    if (conflict === undefined) return 'holds';
    const [a, b] = conflict;
    const rest = open.filter((pair) => pair !== conflict);
    const other = graph.copy();
    const forward = addOrder(graph, a, b) ? solve(graph, rest, depth + 1) : 'broken';
    if (forward !== 'broken') return forward;
    return addOrder(other, b, a) ? solve(other, rest, depth + 1) : 'broken';
  }
}

/**
 * The writers and readers among the committed transactions, whose vertices are their indexes in `members`.
 */
function indexRows(
  { size, isWrite, opKey, firstOp }: TransactionTable,
  { source, transactionOf, committed }: RegisterReads,
  rows: Rows,
) {
  const members: number[] = [];
  const vertexOf = new Map<number, number>();
  for (let t = Math.max(0, rows.from); t < Math.min(rows.to, size); t++) {
    if (committed[t] === 1) vertexOf.set(t, members.push(t) - 1);
  }
  /** By key. */
  const writers = new Map<number, Writer[]>();
  const initialReaders = new Map<number, number[]>();
  /** By write. */
  const readers = new Map<number, number[]>();
  const pairs: (readonly [writer: number, reader: number])[] = [];
  for (const [t, vertex] of vertexOf) {
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      const write = source[op]!;
      if (write === SKIP) continue;
      if (isWrite[op] === 1) pushTo(writers, opKey[op]!, { vertex, op });
      else if (write === INITIAL) pushTo(initialReaders, opKey[op]!, vertex);
      else {
        const writer = vertexOf.get(transactionOf[write]!);
        // The writer is outside the range of rows.
        if (writer === undefined) continue;
        pushTo(readers, write, vertex);
        pairs.push([writer, vertex]);
      }
    }
  }
  return { members, writers, initialReaders, readers, pairs };
}

/** With snapshots, vertex `v + count` is `v` reached by an anti-dependency: it may not be left by another one. */
class DependencyPaths {
  readonly #count: number;
  readonly #snapshots: boolean;
  readonly #reachability: Reachability;

  constructor(count: number, snapshots: boolean, reachability?: Reachability) {
    this.#count = count;
    this.#snapshots = snapshots;
    this.#reachability = reachability ?? new Reachability(snapshots ? 2 * count : count);
  }

  copy(): DependencyPaths {
    return new DependencyPaths(this.#count, this.#snapshots, this.#reachability.copy());
  }

  /** Returns false if that would close a cycle. */
  addPrecedence(a: number, b: number): boolean {
    return this.#reachability.add(a, b) && (!this.#snapshots || this.#reachability.add(a + this.#count, b));
  }

  /** Records that `reader` did not see `writer`'s write. Returns false if that would close a cycle. */
  addAntiDependency(reader: number, writer: number): boolean {
    return reader === writer || this.#reachability.add(reader, this.#afterMiss(writer));
  }

  has(from: number, to: number): boolean {
    return this.#reachability.has(from, to) || this.#reachability.has(from, this.#afterMiss(to));
  }

  hasAfterMiss(from: number, to: number): boolean {
    return this.#reachability.has(this.#afterMiss(from), to);
  }

  #afterMiss(vertex: number): number {
    return this.#snapshots ? vertex + this.#count : vertex;
  }
}
