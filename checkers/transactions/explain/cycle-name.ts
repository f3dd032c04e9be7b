// The standard names of cycles (Adya; Cerone and Gotsman; Elle).

import { PROCESS, REALTIME, RW, WR, WW_UNLESS_LOST, WW_UNREAD } from '../graph/graph.ts';
import type { CycleEdge } from '../graph/shortest-cycle.ts';
import type { IsolationAnalysis } from '../isolation-analysis.ts';
import { transactionOf } from './transaction-of.ts';

/** Such as `G-single-realtime`. */
export function cycleName(edges: readonly CycleEdge[]): string {
  const suffix = edges.some(({ kind }) => kind === REALTIME)
    ? '-realtime'
    : edges.some(({ kind }) => kind === PROCESS)
      ? '-process'
      : '';
  return dataName(edges) + suffix;
}

function dataName(edges: readonly CycleEdge[]): string {
  const isRw = edges.map(({ kind }) => kind === RW);
  const antiDependencies = isRw.filter(Boolean).length;
  if (edges.some(({ kind }) => kind === WW_UNLESS_LOST)) return 'G-single';
  if (antiDependencies === 0) return edges.some(({ kind }) => kind === WR) ? 'G1c' : 'G0';
  if (antiDependencies === 1) return 'G-single';
  return isRw.some((rw, i) => rw && isRw[(i + 1) % isRw.length]) ? 'G2-item' : 'G-nonadjacent';
}

/** A more descriptive common name, if there is one. */
export function commonName(
  analysis: IsolationAnalysis,
  edges: readonly CycleEdge[],
  name: string,
): string | undefined {
  if (isLostUpdate(analysis, edges)) return 'lost update';
  if (isLostWrite(analysis, edges)) return analysis.table.dataType === 'lists' ? 'lost append' : 'lost write';
  return commonNames[name];
}

const commonNames: Readonly<Record<string, string>> = {
  G0: 'dirty write',
  G1c: 'circular reads',
  'G-single': 'read skew',
  'G-nonadjacent': 'long fork',
  'G2-item': 'write skew',
  'G-single-realtime': 'stale read',
  'G-single-process': 'stale read in a session',
  'G0-realtime': 'writes in the wrong order',
  'G0-process': 'writes of a session in the wrong order',
  'G1c-realtime': 'future read',
  'G1c-process': 'future read in a session',
};

/** One read that misses a write is not enough to call it lost: it may have hit a lagging replica. */
const minReadsMissingWrite = 2;

/**
 * Whether an acknowledged write that a transaction missed was never returned by any read: neither by several
 * later reads, nor in a list that contains later appends.
 */
function isLostWrite({ table, writeOf }: IsolationAnalysis, edges: readonly CycleEdge[]): boolean {
  const { isWrite, opKey, opValue, invoked, completed, longest } = table;
  const missed = edges.find(({ kind }) => kind === RW || kind === WW_UNREAD);
  const write = missed && writeOf(missed);
  if (missed === undefined || write === undefined || edges.length > 2) return false;
  const [key, value, acknowledged] = [opKey[write]!, opValue[write]!, completed[missed.to]!];
  const isList = table.dataType === 'lists';
  const seen = new Set(isList ? longest[key] : []);
  const later = new Set<number>();
  let reads = 0;
  for (let op = 0; op < table.opCount; op++) {
    if (opKey[op] !== key) continue;
    const isLater = invoked[transactionOf(table, op)]! > acknowledged;
    if (isWrite[op] === 0 && !isList) seen.add(opValue[op]!);
    if (isWrite[op] === 0 && isLater) reads++;
    if (isWrite[op] === 1 && isLater) later.add(opValue[op]!);
  }
  if (seen.has(value)) return false;
  // A later write replaces a value, but only adds to a list.
  if (isList && [...later].some((each) => seen.has(each))) return true;
  return reads >= minReadsMissingWrite && (isList || later.size === 0);
}

/** Whether a transaction replaced a version of a key that it had not read: the other one's update is lost. */
function isLostUpdate({ table, writeOf }: IsolationAnalysis, edges: readonly CycleEdge[]): boolean {
  const kinds = edges.map(({ kind }) => kind);
  if (kinds.includes(WR) || !(kinds.includes(RW) || kinds.includes(WW_UNLESS_LOST))) return false;
  const [key, ...others] = edges.map((edge) => table.opKey[writeOf(edge) ?? -1]);
  return key !== undefined && others.every((other) => other === key);
}
