// Some tests name their transactions by what they do, such as `read` and `write` in Jepsen's long-fork workload.

import type { History } from '../../history/history.ts';
import { isTransaction } from '../../transactions/micro-operation.ts';

/** Renames all client calls to `txn` if the first one is a transaction. */
export function nameTransactions(history: History): History {
  for (let index = 0; index < history.length; index++) {
    if (history.type(index) !== 'invoke' || history.isNemesis(index)) continue;
    const value = history.value(index);
    // An empty transaction looks like an empty list.
    if (Array.isArray(value) && value.length === 0) continue;
    return history.f(index) !== 'txn' && isTransaction(value) ? history.withCalls('txn') : history;
  }
  return history;
}
