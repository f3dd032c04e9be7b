// Finds a cycle that proves that a few register transactions have no order. The order of two writers of a key
// follows from their readers: a write that a reader comes after, but did not see, precedes the one that it
// saw.

import { pushTo } from '../../push-to.ts';
import { EdgeList } from '../graph/edge-list.ts';
import {
  components,
  type Graph,
  graphOf,
  PROCESS,
  REALTIME,
  RW,
  WR,
  WW,
  WW_UNLESS_LOST,
} from '../graph/graph.ts';
import { type CycleEdge, shortestCycle } from '../graph/shortest-cycle.ts';
import { withoutAdjacentRw } from '../graph/without-adjacent-rw.ts';
import { sessionPredecessors } from '../session-order.ts';
import type { TransactionTable } from '../transaction-table.ts';
import type { ShouldStop } from '../work-limit.ts';
import { INITIAL, type RegisterReads, SKIP } from './register-reads.ts';

export interface CycleRules {
  readonly snapshots: boolean;
  readonly time?: 'sessions' | 'real time' | undefined;
  /** Additional edges that are already known. */
  readonly known?: readonly CycleEdge[] | undefined;
}

/** By reachable transaction: the last edge on the shortest path to it. */
type Paths = ReadonlyMap<number, CycleEdge>;

interface MissedWrite {
  readonly reader: number;
  readonly writer: number;
  readonly write: number;
  readonly other: number;
  readonly t: number;
}

const everyKind = 0xff;

/** The cost of building the graph and of an edge in it, and of each vertex that a path reaches. */
const stepsPerGraph = 2_000;
const stepsPerEdge = 20;
const stepsPerPath = 5;

/** Returns an empty list if only trying both orders of some writers shows the contradiction, or if it was stopped. */
export function inferCycle(
  table: TransactionTable,
  reads: RegisterReads,
  { snapshots, time, known: given = [] }: CycleRules,
  shouldStop: ShouldStop,
): CycleEdge[] {
  if (shouldStop(stepsPerPath * table.size ** 2)) return [];
  const { size, isWrite, opKey } = table;
  const { source, transactionOf } = reads;
  const edges = new InferredEdges();
  for (const { from, to, kind, about } of given) edges.infer(from, to, kind, about);
  const writesOf = new Map<number, number[]>();
  const readOps: number[] = [];
  for (let op = 0; op < table.opCount; op++) {
    if (source[op] === SKIP) continue;
    if (isWrite[op] === 0) readOps.push(op);
    else pushTo(writesOf, opKey[op]!, op);
  }
  for (const read of readOps) {
    const write = source[read]!;
    const reader = transactionOf[read]!;
    if (write !== INITIAL) edges.infer(transactionOf[write]!, reader, WR, write);
    else for (const other of writesOf.get(opKey[read]!) ?? []) addMissed(reader, other);
  }
  addTimeEdges(edges, table, reads, time);
  for (;;) {
    const graph = graphOf(
      size,
      Int32Array.from({ length: size }, (_, t) => t),
      edges,
    );
    const searched = snapshots ? withoutAdjacentRw(graph) : graph;
    const found = components(searched, everyKind);
    if (found.length > 0)
      return shortestCycle(searched, found, everyKind).map((edge) => edges.withReasons(edge));
    const steps = stepsPerGraph + (stepsPerEdge + size) * edges.count + stepsPerPath * size ** 2;
    if (shouldStop(steps) || !inferOrders(graph)) return [];
  }

  /** Adds the edges implied by `reader` not seeing the write. Returns whether they were new. */
  function addMissed(reader: number, write: number, reasons?: () => readonly CycleEdge[]): boolean {
    const t = transactionOf[write]!;
    const isOverwritten = writesOf.get(opKey[write]!)!.some((other) => transactionOf[other] === reader);
    // Snapshots exclude concurrent writers, so the reader had committed before the other one started.
    if (snapshots && isOverwritten) edges.infer(reader, t, WW_UNLESS_LOST, write, reasons);
    return edges.infer(reader, t, RW, write, reasons);
  }

  /**
   * Returns whether an edge was added. What the transactions saw comes first: an order that only a serial execution needs may not be
   * the one that the store used, and would make write skew look like read skew.
   */
  function inferOrders(graph: Graph): boolean {
    return inferOrdersBy(graph, true) || (!snapshots && inferOrdersBy(graph, false));
  }

  /** Anti-dependencies come first, because they name the reader. A cycle through the order of two writers needs a reader that the cycle may not show. */
  function inferOrdersBy(graph: Graph, isVisibleOnly: boolean): boolean {
    const paths = Array.from({ length: size }, (_, t) => pathsFrom(graph, t, isVisibleOnly));
    return inferAntiDependencies(paths) || inferWriteOrder(paths);
  }

  function inferAntiDependencies(paths: readonly Paths[]): boolean {
    let isChanged = false;
    for (const { reader, writer, other, t } of missedWrites()) {
      if (!paths[writer]!.has(t)) continue;
      isChanged = addMissed(reader, other, () => edges.pathTo(t, writer, paths[writer]!)) || isChanged;
    }
    return isChanged;
  }

  /** One at a time, so that anti-dependencies close the cycle where they can. */
  function inferWriteOrder(paths: readonly Paths[]): boolean {
    for (const { reader, writer, write, t } of missedWrites()) {
      const isAfter = paths[t]!.has(reader);
      if (isAfter && edges.infer(t, writer, WW, write, () => edges.pathTo(reader, t, paths[t]!))) return true;
    }
    return false;
  }

  /** Each read with each write of its key that it did not return. `t` is the transaction of `other`. */
  function* missedWrites(): Generator<MissedWrite> {
    for (const read of readOps) {
      const write = source[read]!;
      if (write === INITIAL) continue;
      const writer = transactionOf[write]!;
      const reader = transactionOf[read]!;
      for (const other of writesOf.get(opKey[read]!) ?? []) {
        const t = transactionOf[other]!;
        if (t !== writer && t !== reader) yield { reader, writer, write, other, t };
      }
    }
  }
}

function addTimeEdges(
  edges: InferredEdges,
  table: TransactionTable,
  { committed }: RegisterReads,
  time: CycleRules['time'],
): void {
  const { size, invoked, completed } = table;
  if (time === 'sessions') {
    for (const [t, before] of sessionPredecessors(table, committed).entries()) {
      if (before >= 0) edges.infer(before, t, PROCESS, -1);
    }
  }
  if (time === 'real time') {
    for (let a = 0; a < size; a++) {
      for (let b = 0; b < size; b++) if (completed[a]! < invoked[b]!) edges.infer(a, b, REALTIME, -1);
    }
  }
}

class InferredEdges extends EdgeList {
  /** By edge: the edges that it is inferred from; empty if it is certain. */
  readonly #reasons = new Map<string, readonly CycleEdge[]>();

  /** Returns whether the edge is new. */
  infer(
    from: number,
    to: number,
    kind: number,
    about: number,
    reasons: () => readonly CycleEdge[] = () => [],
  ): boolean {
    const edge = `${from} ${to} ${kind}`;
    if (from === to || this.#reasons.has(edge)) return false;
    this.#reasons.set(edge, reasons());
    this.add(from, to, kind, about);
    return true;
  }

  withReasons(edge: CycleEdge): CycleEdge {
    const inferredFrom = this.#reasons.get(`${edge.from} ${edge.to} ${edge.kind}`) ?? [];
    return inferredFrom.length === 0 ? edge : { ...edge, inferredFrom };
  }

  pathTo(to: number, from: number, paths: Paths): CycleEdge[] {
    const path: CycleEdge[] = [];
    for (let at = to; path.length === 0 || at !== from; at = path[0]!.from)
      path.unshift(this.withReasons(paths.get(at)!));
    return path;
  }
}

/** A path through an anti-dependency does not make a write visible. */
function pathsFrom(graph: Graph, from: number, isVisibleOnly: boolean): Paths {
  const found = new Map<number, CycleEdge>();
  const queue = [from];
  for (const v of queue) {
    for (let edge = graph.start[v]!; edge < graph.start[v + 1]!; edge++) {
      const [to, kind] = [graph.to[edge]!, graph.kind[edge]!];
      if (found.has(to) || (isVisibleOnly && kind === RW)) continue;
      found.set(to, { from: v, to, kind, about: graph.about[edge]! });
      queue.push(to);
    }
  }
  return found;
}
