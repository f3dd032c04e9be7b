import { firstIndex } from '../../first-index.ts';
import type { TransactionTable } from '../transaction-table.ts';

/** Finds an operation's transaction by binary search. */
export function transactionOf({ firstOp, size }: TransactionTable, op: number): number {
  return firstIndex(size, (t) => firstOp[t + 1]! > op);
}
