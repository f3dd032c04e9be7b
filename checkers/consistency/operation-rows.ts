// The client operations of a history in the order of a transaction table.

import { ABSENT, INFO, INVOKE, NEMESIS } from '../history/columns.ts';
import type { History } from '../history/history.ts';
import { NEVER, OK, type TransactionTable, UNKNOWN } from '../transactions/transaction-table.ts';

/**
 * Calls `visit` for each operation in completion order, then for those with an unknown outcome, whose
 * completion is ABSENT.
 */
export function visitOperations(
  history: History,
  visit: (invocation: number, completion: number) => void,
): void {
  const { type, process, partner } = history.raw.columns;
  const unknown: number[] = [];
  for (let index = 0; index < history.length; index++) {
    if (process[index] === NEMESIS) continue;
    const other = partner[index]!;
    if (type[index] !== INVOKE) {
      if (type[index] !== INFO) visit(other, index);
    } else if (other === ABSENT || type[other] === INFO) unknown.push(index);
  }
  for (const index of unknown) visit(index, ABSENT);
}

/** Ends an operation's row. `isCertain` means that the operation took effect. */
export function endRow(
  table: TransactionTable,
  history: History,
  invocation: number,
  completion: number,
  isCertain = completion !== ABSENT,
): void {
  table.endTransaction(
    isCertain ? OK : UNKNOWN,
    history.process(invocation) as number,
    invocation,
    completion === ABSENT ? NEVER : completion,
  );
}
