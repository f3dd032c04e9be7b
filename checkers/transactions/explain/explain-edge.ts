// Explains each edge of a cycle: the evidence that one transaction precedes the other.

import { list } from '../../linearizability/explain/describe-operation.ts';
import { PROCESS, REALTIME, RW, WR, WW, WW_UNREAD } from '../graph/graph.ts';
import type { CycleEdge } from '../graph/shortest-cycle.ts';
import type { IsolationAnalysis } from '../isolation-analysis.ts';
import { NIL, type TransactionTable } from '../transaction-table.ts';
import { transactionOf } from './transaction-of.ts';
import { keyName, keyText } from './value-text.ts';

/** Names the transactions T1, T2, … in the order of the explanation. */
export class TransactionNames {
  readonly rows: readonly number[];

  constructor(rows: readonly number[]) {
    this.rows = [...new Set(rows)];
  }

  of(row: number): string {
    return `T${this.rows.indexOf(row) + 1}`;
  }
}

/** With `omitReasons`, omits the reasons for an inferred write order. */
export function explainEdge(
  analysis: IsolationAnalysis,
  edge: CycleEdge,
  names: TransactionNames,
  omitReasons = false,
): string {
  const { table, writeOf } = analysis;
  const { kind, from, to, inferredFrom = [] } = edge;
  const write = writeOf(edge);
  const [a, b] = [names.of(from), names.of(to)];
  if (kind === PROCESS) return `process ${table.process[to]} ran ${a} before ${b}`;
  if (kind === REALTIME || write === undefined) return `${a} had completed before ${b} started`;
  const key = keyName(table.keyName(table.opKey[write]!));
  const value = keyText(table.codes.valueOf(table.opValue[write]!));
  const isList = table.dataType === 'lists';
  const reasons = inferredFrom.map((each) => explainEdge(analysis, each, names));
  const parenthetical = omitReasons || reasons.length === 0 ? '' : ` (${list(reasons)})`;
  switch (kind) {
    case WR:
      return isList
        ? `${b} read ${key} with the ${value} that ${a} had appended`
        : `${b} read ${key} as ${value}, which ${a} had written`;
    case RW:
      return isList
        ? `${a} read ${key} without the ${value} that ${b} appended`
        : `${a} read ${key} as ${readBy(table, from, write)}, without the ${value} that ${b} wrote${parenthetical === '' ? '' : ` after it${parenthetical}`}`;
    case WW_UNREAD:
    case WW: {
      const reader = orderWitness(table, edge, write);
      const shown = reader === undefined ? 'a transaction' : names.of(reader);
      const before = appendedBy(table, from, write);
      if (kind === WW_UNREAD)
        return `${shown} read ${key} with ${before} from ${a} but without the ${value} that ${b} appended`;
      if (isList) return `${shown} read ${key} with the ${value} from ${b} after ${before} from ${a}`;
      const last = inferredFrom.at(-1);
      return last === undefined
        ? `${a} wrote ${key} before ${b}`
        : `${names.of(last.to)} still read ${key} as ${value}, which ${b} wrote, after ${a} had changed it${parenthetical}`;
    }
    default:
      return `${a} and ${b} both changed ${key}, and ${a} had read it without the ${value} from ${b}`;
  }
}

/** The transactions that an edge's explanation names besides its two ends. */
export function witnessesOf(analysis: IsolationAnalysis, edge: CycleEdge): readonly number[] {
  const reader = orderWitness(analysis.table, edge, analysis.writeOf(edge));
  const others = (edge.inferredFrom ?? []).flatMap((each) => [
    each.from,
    each.to,
    ...witnessesOf(analysis, each),
  ]);
  return reader === undefined ? others : [reader, ...others];
}

/** The first transaction whose read of a list shows in which order two others appended to it. */
function orderWitness(
  table: TransactionTable,
  { kind, from }: CycleEdge,
  write: number | undefined,
): number | undefined {
  if (write === undefined || table.dataType !== 'lists' || (kind !== WW && kind !== WW_UNREAD))
    return undefined;
  const key = table.opKey[write]!;
  // An element that was never read comes after all that were, so a read of the other element is enough.
  const last = kind === WW ? table.opValue[write] : valuesOf(table, from, write, 1).at(-1);
  const length = 1 + table.longest[key]!.indexOf(last ?? -1);
  if (length === 0) return undefined;
  for (let op = 0; op < table.opCount; op++) {
    const isRead = table.isWrite[op] === 0 && table.opKey[op] === key;
    if (isRead && table.opValue[op]! >= length) return transactionOf(table, op);
  }
  return undefined;
}

/** The value that transaction `t` read from the register that `write` writes. */
function readBy(table: TransactionTable, t: number, write: number): string {
  const value = valuesOf(table, t, write, 0)[0];
  return value === undefined || value === NIL ? 'never written' : keyText(table.codes.valueOf(value));
}

/** The last element that the transaction appended to a list. */
function appendedBy(table: TransactionTable, t: number, write: number): string {
  const value = valuesOf(table, t, write, 1).at(-1);
  return value === undefined ? 'the element' : `the ${keyText(table.codes.valueOf(value))}`;
}

/** What the transaction read from the key of `write`, or wrote to it. */
function valuesOf(
  { firstOp, isWrite, opKey, opValue }: TransactionTable,
  t: number,
  write: number,
  kind: 0 | 1,
): Int32Array {
  return opValue
    .subarray(firstOp[t], firstOp[t + 1])
    .filter((_, i) => isWrite[firstOp[t]! + i] === kind && opKey[firstOp[t]! + i] === opKey[write]);
}
