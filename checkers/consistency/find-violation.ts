// Finds a few operations that are enough to violate a guarantee.

import type { CycleStep } from '../counterexample.ts';
import { type Guarantee, type SessionGuarantee, sessionGuarantees } from '../guarantees.ts';
import { operationRef } from '../operation-reference.ts';
import { keyText } from '../transactions/explain/value-text.ts';
import { PROCESS, RW, WR, WW } from '../transactions/graph/graph.ts';
import type { CycleEdge } from '../transactions/graph/shortest-cycle.ts';
import { inferCycle } from '../transactions/registers/infer-cycle.ts';
import { INITIAL } from '../transactions/registers/register-reads.ts';
import { operationsIn } from '../transactions/registers/select-transactions.ts';
import { shrinkViolation } from '../transactions/registers/shrink-violation.ts';
import { shareOf } from '../transactions/work-limit.ts';
import type { Objects } from './objects.ts';
import type { RuleDecider, Rules } from './rule-decider.ts';
import { type Selection, selectRows, withOrderingReads } from './select-rows.ts';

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
  decider: RuleDecider,
): Violation | undefined {
  const { table } = objects;
  const unwritten = findGarbageRead(objects);
  if (unwritten.length > 0) return { rows: unwritten, steps: [] };
  const rules = rulesFor(objects, guarantee, decider);
  const decision = decider.decide(objects, rules);
  if (decision.verdict !== 'broken') return undefined;
  const violating = withOrderingReads(objects, decision.findRows());
  const shouldStopShrinking = shareOf(table, decider.shouldStop);
  // Selecting visits all operations of the rows, and a read of a set has one for each element.
  const isBroken = (rows: readonly number[]): boolean =>
    !shouldStopShrinking(operationsIn(table, rows) + objects.inOrder.length) &&
    decider.decide(selectRows(objects, rows), rules, shouldStopShrinking).verdict === 'broken';
  const rows = shrinkViolation(violating, isBroken, shouldStopShrinking);
  const selection = selectRows(objects, rows);
  const known = selection.inOrder.map(([from, to]) => ({ from, to, kind: WW, about: -1 }));
  const edges = inferCycle(
    selection.table,
    selection.reads,
    { snapshots: false, time: 'sessions', known },
    shareOf(selection.table, decider.shouldStop),
  );
  const steps = edges.map((edge) => ({
    from: table.invoked[rows[edge.from]!]!,
    to: table.invoked[rows[edge.to]!]!,
    because: explainEdge(selection, objects, edge),
  }));
  return { rows, steps };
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
function rulesFor(objects: Objects, guarantee: Guarantee, decider: RuleDecider): Rules {
  if (guarantee === 'sequential') return guarantee;
  if (guarantee === 'causal') return sessionGuarantees;
  const holding: SessionGuarantee[] = [];
  for (const each of sessionGuarantees.slice(0, sessionGuarantees.indexOf(guarantee))) {
    if (decider.decide(objects, [...holding, each]).verdict === 'holds') holding.push(each);
  }
  return [...holding, guarantee];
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
