// The dependency graph for list-append transactions. It is built only for those that the replay could not order.

import { EdgeList } from '../graph/edge-list.ts';
import {
  type Graph,
  graphOf,
  PROCESS,
  REALTIME,
  RW,
  WR,
  WW,
  WW_UNLESS_LOST,
  WW_UNREAD,
} from '../graph/graph.ts';
import { sessionPredecessors } from '../session-order.ts';
import { NEVER, type TransactionTable } from '../transaction-table.ts';
import type { ListVersions } from './list-versions.ts';
import { NO_VERSION } from './serial-walk.ts';

export interface TimeEdges {
  readonly sessions?: boolean;
  readonly realTime?: boolean;
}

/** `members` holds the transactions' rows in increasing order. */
export function dependencyGraph(
  table: TransactionTable,
  versions: ListVersions,
  members: Int32Array,
  { sessions = false, realTime = false }: TimeEdges = {},
): Graph {
  const { isWrite, opKey, firstOp } = table;
  const { first, writer, opVersion, committed } = versions;
  const edges = new EdgeList();
  const vertexOf = new Int32Array(table.size).fill(-1);
  members.forEach((t, vertex) => {
    vertexOf[t] = vertex;
  });
  const hasWriter = (version: number): boolean => committed[writer[version]!] === 1;
  /** By key: the readers of its last version, and the writers of elements that were never read. */
  const ends = new Map<number, { readonly readers: Set<number>; readonly writers: Set<number> }>();
  const endOf = (key: number) => {
    const known = ends.get(key);
    if (known !== undefined) return known;
    const end = { readers: new Set<number>(), writers: new Set<number>() };
    ends.set(key, end);
    return end;
  };
  for (const [vertex, t] of members.entries()) {
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      const version = opVersion[op]!;
      if (version === NO_VERSION) continue;
      const key = opKey[op]!;
      const unread = first[key + 1]! - 1;
      if (isWrite[op] === 1) {
        if (version === unread) endOf(key).writers.add(vertex);
        let before = version - 1;
        while (before > first[key]! && !hasWriter(before)) before--;
        if (before > first[key]!)
          link(vertexOf[writer[before]!]!, vertex, version === unread ? WW_UNREAD : WW, version);
        continue;
      }
      link(vertexOf[writer[version]!] ?? -1, vertex, WR, version);
      let next = version + 1;
      while (next < unread && !hasWriter(next)) next++;
      if (next === unread) endOf(key).readers.add(vertex);
      else link(vertex, vertexOf[writer[next]!]!, RW, next);
    }
  }
  let size = members.length;
  for (const [key, { readers, writers }] of ends) {
    if (readers.size > 0 && writers.size > 0)
      size = addUnread(edges, size, first[key + 1]! - 1, readers, writers);
  }
  if (sessions) {
    const before = sessionPredecessors(table, committed);
    for (const [vertex, t] of members.entries()) link(vertexOf[before[t]!] ?? -1, vertex, PROCESS, -1);
  }
  if (realTime) size = addRealTime(edges, size, table, members);
  return graphOf(size, members, edges);

  function link(from: number, to: number, kind: number, about: number): void {
    if (from >= 0 && to >= 0) edges.add(from, to, kind, about);
  }
}

/**
 * Every reader of the last version comes before every writer of an unread element. Hubs avoid an edge for each pair. A transaction
 * that did both must not reach itself: it follows the other readers and precedes the other writers. Returns the new size.
 */
function addUnread(
  edges: EdgeList,
  size: number,
  about: number,
  readers: ReadonlySet<number>,
  writers: ReadonlySet<number>,
): number {
  const both = [...readers].filter((vertex) => writers.has(vertex));
  const fromReaders = size++;
  for (const reader of readers) if (!writers.has(reader)) edges.add(reader, fromReaders, RW, about);
  for (const writer of writers) edges.add(fromReaders, writer, RW, about);
  if (both.length === 0) return size;
  const isBoth = new Set(both);
  const others = [...writers].filter((vertex) => !isBoth.has(vertex));
  for (const kind of [RW, WW_UNLESS_LOST]) {
    const hub = size++;
    for (const vertex of both) edges.add(vertex, hub, kind, about);
    for (const writer of others) edges.add(hub, writer, kind, about);
    // Two transactions that did both are a lost update: each precedes the other.
    for (const [i, vertex] of both.entries()) edges.add(vertex, both[(i + 1) % both.length]!, kind, about);
  }
  return size;
}

/** Adds a chain of hubs, one per completion, so that the number of edges is linear. Returns the new size. */
function addRealTime(
  edges: EdgeList,
  size: number,
  { invoked, completed }: TransactionTable,
  members: Int32Array,
): number {
  const completions = members
    .filter((t) => completed[t] !== NEVER)
    .sort((a, b) => completed[a]! - completed[b]!);
  const vertexOf = new Map([...members].map((t, vertex) => [t, vertex]));
  for (const [i, t] of completions.entries()) {
    edges.add(vertexOf.get(t)!, size + i, REALTIME, -1);
    if (i > 0) edges.add(size + i - 1, size + i, REALTIME, -1);
  }
  let completedCount = 0;
  for (const t of members.slice().sort((a, b) => invoked[a]! - invoked[b]!)) {
    while (completedCount < completions.length && completed[completions[completedCount]!]! < invoked[t]!)
      completedCount++;
    if (completedCount > 0) edges.add(size + completedCount - 1, vertexOf.get(t)!, REALTIME, -1);
  }
  return size + completions.length;
}
