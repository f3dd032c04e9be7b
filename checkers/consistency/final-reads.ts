// Finds the final reads of a run or a file, and presents the calls of every object as transactions, so that one rule can judge them.

import type { Checkpoint } from '../budget/checkpoint.ts';
import { phases } from '../faults/fault-spans.ts';
import { timedOutFinalPhase } from '../faults/final-timeout.ts';
import { marks } from '../formats/rules/imported-operation.ts';
import type { History } from '../history/history.ts';
import type { Op } from '../history/operation.ts';
import { canonicalJson, type Json } from '../json.ts';
import { elementsOf, type ObjectKind } from './object-kind.ts';

export type DataKind = ObjectKind | 'transactions';

export interface FinalReads {
  /** The index at which they begin. */
  readonly start: number;
  /** Any later read can show a write, but only a final one can miss it. */
  readonly isFinal: (completion: Op) => boolean;
  /** Whether a write that they lack can no longer appear. */
  readonly haveWaited: boolean;
  readonly isMarked: boolean;
}

/** A run marks its final phase and that phase's timeout. Other recorders mark single reads, which they make once the system has settled. */
export function finalReadsOf(history: History): FinalReads | undefined {
  const phase = phases(history).find(({ name }) => name === 'final');
  if (phase !== undefined) {
    const haveWaited = timedOutFinalPhase(history) !== undefined;
    return { start: phase.index, isFinal: () => true, haveWaited, isMarked: false };
  }
  const marked = new Set<number>();
  let start = Infinity;
  for (const [index, fields] of history.raw.ext) {
    if (fields['final?'] !== true || history.isNemesis(index)) continue;
    const partner = history.partner(index);
    marked.add(index).add(partner);
    start = Math.min(start, index, partner === -1 ? index : partner);
  }
  if (marked.size === 0) return undefined;
  return { start, isFinal: ({ index }) => marked.has(index), haveWaited: true, isMarked: true };
}

/** A call of a register, a set or a list as a transaction with one step. A delete or a `contains` has none. */
export function asTransaction(op: Op): Op {
  const { f, key = '', value = null } = op;
  if (f === 'txn' || op.process === 'nemesis') return op;
  if (f === 'read') return { ...op, value: [['r', key, value]] };
  const written = f === 'cas' ? ((value as readonly Json[])[1] ?? null) : value;
  if (f === 'contains' || written === null) return { ...op, value: [] };
  return { ...op, value: [[f === 'add' || f === 'append' ? 'append' : 'w', key, written]] };
}

/** The clients' events from an index on, one at a time. Each has the name of its node, also if the file gives a number. */
export function* transactionsOf(
  history: History,
  kind: DataKind,
  from = 0,
  checkpoint: Checkpoint = () => {},
): Generator<Op> {
  for (let index = from; index < history.length; index++) {
    if (history.isNemesis(index)) continue;
    checkpoint();
    const node = nodeAt(history, index);
    const op = { ...history.op(index), ...(node !== undefined && { node }) };
    yield kind === 'transactions' ? op : asTransaction({ ...op, value: valueAt(history, index, kind) });
  }
}

/** The completion of a write need not repeat its argument. */
function valueAt(history: History, index: number, kind: ObjectKind): Json {
  const invocation = history.type(index) === 'invoke' ? index : history.partner(index);
  if (history.f(index) !== 'read') return history.value(invocation) ?? null;
  return (kind === 'register' ? history.value(index) : elementsOf(history.value(index))) ?? null;
}

export function nodeAt(history: History, index: number): string | undefined {
  for (const end of [index, history.partner(index)]) {
    const node = end === -1 ? undefined : (history.node(end) ?? history.raw.ext.get(end)?.[marks.node]);
    if (node !== undefined) return typeof node === 'string' ? node : canonicalJson(node);
  }
  return undefined;
}
