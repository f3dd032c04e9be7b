// Finds a few operations that are enough to violate a guarantee.

import type { CycleStep } from '../counterexample.ts';
import { type Guarantee, type SessionGuarantee, sessionGuarantees } from '../guarantees.ts';
import { operationRef } from '../operation-reference.ts';
import { keyText } from '../transactions/explain/value-text.ts';
import { PROCESS, RW, WR, WW } from '../transactions/graph/graph.ts';
import type { CycleEdge } from '../transactions/graph/shortest-cycle.ts';
import { inferCycle } from '../transactions/registers/infer-cycle.ts';
import { INITIAL, type RegisterReads, registerReads } from '../transactions/registers/register-reads.ts';
import { selectTransactions } from '../transactions/registers/select-transactions.ts';
import { shrinkViolation } from '../transactions/registers/shrink-violation.ts';
import { type ShouldStop, shareOf } from '../transactions/work-limit.ts';
import { decideRules, type Rules } from './decide-rules.ts';
import type { ElementTable } from './element-table.ts';
import type { Objects } from './objects.ts';

export interface Violation {
  readonly rows: readonly number[];
  /**
   * The cycle that their order would have to form; empty if a read returned a value that was never written, or if none was found.
   */
  readonly steps: readonly CycleStep[];
}

/** Undefined if the guarantee is not known to be violated, as in one interpretation of an unknown initial state. */
export function findViolation(
  objects: Objects,
  guarantee: Guarantee,
  shouldStop: ShouldStop,
): Violation | undefined {
  const { table } = objects;
  const unwritten = findGarbageRead(objects);
  if (unwritten.length > 0) return { rows: unwritten, steps: [] };
  const rules = rulesFor(objects, guarantee, shouldStop);
  const violating = findViolatingRows(objects, rules, shouldStop);
  if (violating === undefined) return undefined;
  const shouldStopShrinking = shareOf(table, shouldStop);
  const isBroken = (rows: readonly number[]): boolean => {
    const selection = select(objects, rows);
    // Selecting visits all operations of the rows, and a read of a set has one for each element.
    shouldStopShrinking(
      rows.reduce((sum, t) => sum + table.firstOp[t + 1]! - table.firstOp[t]!, objects.inOrder.length),
    );
    return decideRules(selection, rules, shouldStopShrinking).verdict === 'broken';
  };
  const rows = shrinkViolation(violating, isBroken, shouldStopShrinking);
  const selection = select(objects, rows);
  const known = selection.inOrder.map(([from, to]) => ({ from, to, kind: WW, about: -1 }));
  const edges = inferCycle(
    selection.table,
    selection.reads,
    { snapshots: false, time: 'sessions', known },
    shareOf(table, shouldStop),
  );
  const steps = edges.map((edge) => ({
    from: table.invoked[rows[edge.from]!]!,
    to: table.invoked[rows[edge.to]!]!,
    because: explainEdge(selection, objects, edge),
  }));
  return { rows, steps };
}

/** A few rows as a table of their own. */
interface Selection extends ElementTable {
  readonly reads: RegisterReads;
  readonly rows: readonly number[];
}

function select({ table, reads, inOrder, shownBy }: Objects, rows: readonly number[]): Selection {
  const indexes = new Map(rows.map((row, index) => [row, index]));
  const shown = inOrder.flatMap(([first, second], i) => {
    const [a, b, reader] = [first, second, shownBy[i]!].map((row) => indexes.get(row));
    return a === undefined || b === undefined || reader === undefined ? [] : [{ a, b, reader }];
  });
  const selected = selectTransactions(table, reads, rows);
  return {
    table: selected,
    reads: registerReads(selected),
    inOrder: shown.map(({ a, b }) => [a, b]),
    shownBy: shown.map(({ reader }) => reader),
    rows,
  };
}

/**
 * The rows of a read of a never-written value and, if the initial value is unknown, of a read that reveals
 * it.
 */
function findGarbageRead({ table, reads, anyStart }: Objects): readonly number[] {
  const { source, transactionOf, anomalies } = reads;
  const [name] = anomalies.names;
  const read = name === undefined ? undefined : anomalies.examples(name)[0]?.read;
  if (read === undefined) return [];
  const initial = source.findIndex(
    (from, op) => from === INITIAL && table.isWrite[op] === 0 && table.opKey[op] === table.opKey[read],
  );
  return [...(anyStart === undefined ? [] : [initial]), read].flatMap((op) => transactionOf[op] ?? []);
}

/** A session guarantee is checked together with those before it that hold, as {@link checkGuarantees} does. */
function rulesFor(objects: Objects, guarantee: Guarantee, shouldStop: ShouldStop): Rules {
  if (guarantee === 'sequential') return guarantee;
  if (guarantee === 'causal') return sessionGuarantees;
  const holding: SessionGuarantee[] = [];
  for (const each of sessionGuarantees.slice(0, sessionGuarantees.indexOf(guarantee))) {
    if (decideRules(objects, [...holding, each], shouldStop).verdict === 'holds') holding.push(each);
  }
  return [...holding, guarantee];
}

/** Rows that violate the rules on their own. Some may be unnecessary. */
function findViolatingRows(
  objects: Objects,
  rules: Rules,
  shouldStop: ShouldStop,
): readonly number[] | undefined {
  // A violation of causal consistency needs no search.
  const causal =
    rules === 'sequential'
      ? decideRules(objects, sessionGuarantees, shareOf(objects.table, shouldStop))
      : undefined;
  const decision = causal?.verdict === 'broken' ? causal : decideRules(objects, rules, shouldStop);
  if (decision.verdict !== 'broken') return undefined;
  const rows = new Set(decision.findRows());
  const readers = objects.shownBy.filter((_, i) => objects.inOrder[i]!.every((row) => rows.has(row)));
  // A read that shows the order of two elements is in the selection only for that.
  return [...rows, ...readers];
}

function explainEdge(
  { table: selected, rows, inOrder, shownBy }: Selection,
  { table, kind }: Objects,
  { from, to, kind: edge, about }: CycleEdge,
): string {
  const nameOf = (index: number): string => operationRef(table.invoked[rows[index]!]!);
  const [a, b] = [nameOf(from), nameOf(to)];
  if (edge === PROCESS) return `the same client issued ${b} after ${a}`;
  if (about < 0) {
    const reader = shownBy[inOrder.findIndex(([first, second]) => first === from && second === to)]!;
    return `${nameOf(reader)} saw ${b}'s element directly after ${a}'s`;
  }
  // In the selection, keys are named by their rows.
  const name = table.keyName(selected.keyName(selected.opKey[about]!) as number);
  if (kind !== 'register') {
    const element = keyText((name as readonly [string | null, string])[1]);
    return edge === WR
      ? `${b} read ${element}, which ${a} had added`
      : `${a} did not see ${element}, which ${b} added`;
  }
  const value = keyText(table.codes.valueOf(selected.opValue[about]!));
  if (edge === WR) return `${b} read ${value}, which ${a} had written`;
  return edge === RW
    ? `${a} did not see ${value}, which ${b} wrote`
    : `a client that must have seen the write in ${a} still read ${value}, which ${b} wrote`;
}
