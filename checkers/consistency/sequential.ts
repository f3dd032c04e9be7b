// Sequential consistency: a total order that preserves each client's order, but not real time. Deciding it is NP-complete,
// because the order of writes to a register may be undetermined. Usually the reads determine enough of it, and the rest is
// guessed from completion order.

import type { GuaranteeVerdict } from '../guarantees.ts';
import type { LevelVerdict } from '../transactions/levels.ts';
import { decideLevel } from '../transactions/registers/decide-level.ts';
import { INITIAL, type RegisterReads, SKIP } from '../transactions/registers/register-reads.ts';
import type { TransactionTable } from '../transactions/transaction-table.ts';
import type { ElementTable } from './element-table.ts';
import { SessionOrder } from './session-order.ts';

/** Up to this many operations, all orders of the writes are tried. */
const maxExhaustiveOperations = 600;

export function decideSequential(
  { table, inOrder }: Pick<ElementTable, 'table' | 'inOrder'>,
  reads: RegisterReads,
  shouldStop: () => boolean,
): GuaranteeVerdict {
  const sessions = SessionOrder.of(table, reads, inOrder, shouldStop);
  if (sessions === undefined) return { verdict: 'unknown', reason: 'the history has too many clients' };
  const certain = sessions.infer();
  if (certain === 'broken') return { verdict: 'broken' };
  const found = certain === 'late' ? certain : placeReads(sessions, certain, table, reads);
  if (found === 'holds') return { verdict: 'holds' };
  if (found === 'late') return { verdict: 'unknown', reason: 'time ran out' };
  const verdict = tryEveryOrder(table, reads, shouldStop);
  return verdict === 'unknown'
    ? {
        verdict,
        reason: 'the reads do not determine the order of some writes, and the most likely order does not fit',
      }
    : { verdict };
}

/** Whether a contradiction is found without guesses, or in all orders of a few operations. */
export function isNeverSequential(
  { table, inOrder }: Pick<ElementTable, 'table' | 'inOrder'>,
  reads: RegisterReads,
  shouldStop: () => boolean,
): boolean {
  return (
    SessionOrder.of(table, reads, inOrder, shouldStop)?.infer() === 'broken' ||
    tryEveryOrder(table, reads, shouldStop) === 'broken'
  );
}

function tryEveryOrder(
  table: TransactionTable,
  reads: RegisterReads,
  shouldStop: () => boolean,
): LevelVerdict {
  return table.size <= maxExhaustiveOperations
    ? decideLevel(table, reads, 'strong-session-serializable', shouldStop)
    : 'unknown';
}

/** Repairs the order by moving each misplaced read before the write that replaced its value. */
function placeReads(
  sessions: SessionOrder,
  certain: Int32Array,
  table: TransactionTable,
  reads: RegisterReads,
): 'holds' | 'late' | 'no order' {
  let order = certain;
  for (let max = Infinity; ;) {
    const misplaced = misplacedReads(order, table, reads);
    if (misplaced.length === 0) return 'holds';
    const batch = misplaced.slice(0, max);
    let next = sessions.inferWith(batch.map(({ reader, newer }) => [reader, newer]));
    if (next === 'broken' && batch.length > 1) {
      max = Math.ceil(batch.length / 8);
      continue;
    }
    const { newer, writer } = batch[0]!;
    if (next === 'broken') next = writer < 0 ? next : sessions.inferWith([[newer, writer]]);
    if (next === 'broken') return 'no order';
    if (next === 'late') return next;
    order = next;
    max *= 4;
  }
}

interface MisplacedRead {
  readonly reader: number;
  /** The row that wrote the value which the read returned; -1 for the initial value. */
  readonly writer: number;
  /** The row that wrote the newest value at the read's position. */
  readonly newer: number;
}

/** The reads that do not return the newest value if the operations run in this order. */
function misplacedReads(
  order: Int32Array,
  { keyCount, firstOp, isWrite, opKey }: TransactionTable,
  { source, transactionOf }: RegisterReads,
): MisplacedRead[] {
  const newest = new Int32Array(keyCount).fill(INITIAL);
  const misplaced: MisplacedRead[] = [];
  for (const reader of order) {
    for (let op = firstOp[reader]!; op < firstOp[reader + 1]!; op++) {
      const [write, last] = [source[op]!, newest[opKey[op]!]!];
      if (write === SKIP) continue;
      if (isWrite[op] === 1) newest[opKey[op]!] = op;
      else if (last !== write) {
        misplaced.push({ reader, writer: transactionOf[write] ?? -1, newer: transactionOf[last]! });
      }
    }
  }
  return misplaced;
}
