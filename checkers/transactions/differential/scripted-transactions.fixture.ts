// Small histories of transactions as plain objects.

import { History, type NewOp } from '../../history/history.ts';
import type { Json } from '../../json.ts';
import type { DataType } from '../transaction-table.ts';

export interface ScriptedOperation {
  readonly key: number;
  /** The value written; absent for a read. */
  readonly write?: number;
  /** What the read returned; a list, or the value of a register. */
  result?: readonly number[] | number | null;
}

export interface ScriptedTransaction {
  readonly operations: readonly ScriptedOperation[];
  readonly type: 'ok' | 'fail' | 'info';
  readonly process: number;
  /** Indexes of events. */
  readonly invoked: number;
  readonly completed: number;
}

export function historyOf(transactions: readonly ScriptedTransaction[], dataType: DataType): History {
  const ops: NewOp[] = [];
  for (const { operations, type, process, invoked, completed } of transactions) {
    const valueOf = (isResult: boolean): Json =>
      operations.map(({ key, write, result = null }) =>
        write === undefined
          ? ['r', key, isResult ? result : null]
          : [dataType === 'lists' ? 'append' : 'w', key, write],
      );
    ops[invoked] = { type: 'invoke', process, f: 'txn', value: valueOf(false), time: invoked };
    ops[completed] = { type, process, f: 'txn', value: valueOf(type === 'ok'), time: completed };
  }
  return History.of(ops);
}

/** A history of concurrent transactions, one per process. Those in `failed` did not commit. */
export function concurrent(
  transactions: readonly (readonly Json[])[],
  { failed = [] }: { readonly failed?: readonly number[] } = {},
): History {
  const ends = transactions.map((value, process): NewOp => {
    const type = failed.includes(process) ? 'fail' : 'ok';
    return { type, process, f: 'txn', value, time: 1 };
  });
  return History.of([...ends.map((op): NewOp => ({ ...op, type: 'invoke', time: 0 })), ...ends]);
}
