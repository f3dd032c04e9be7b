// Orders the operations of one key by the revisions that they returned, without a search. The order is verified. If it is not legal,
// because of a violation or a write with an unknown outcome, the general search decides.

import type { Operation } from '../../history/operation.ts';
import type { Algorithm } from '../../linearizability/algorithm.ts';
import { subhistoryOf } from '../../linearizability/subhistory.ts';
import { findOrderError } from '../../linearizability/verify.ts';
import { KeyedRows } from '../unique-values.ts';
import { isKeyWrite, replyOf } from './kv-calls.ts';

export const revisionOrder: Algorithm = {
  name: 'revision-order',
  applies(subhistory) {
    for (let row = 0; row < subhistory.size; row++) {
      if (placeOf(subhistory.operation(row)) !== undefined) return true;
    }
    return false;
  },
  decide(subhistory) {
    const rows = new KeyedRows();
    let last = 0;
    // Not `operations()`, which would keep the objects of all keys.
    const operations = Array.from({ length: subhistory.size }, (_, row) => subhistory.operation(row));
    for (const [row, operation] of operations.entries()) {
      if (operation.result === undefined) continue;
      const place = placeOf(operation);
      last = Math.max(last, place ?? 0);
      // A refusal has no revision, and most likely came right after the operations that were invoked before it.
      rows.add(row, place ?? last | 1);
    }
    const order = rows.sorted();
    return findOrderError(subhistoryOf(subhistory.model, operations), order) === undefined
      ? { validity: 'valid', order, configurations: 0 }
      : { validity: 'unknown', cause: 'limit', bytes: 0, configurations: 0 };
  },
};

/** A write comes before the reads of its revision. */
function placeOf({ call: { f }, result }: Operation): number | undefined {
  const { revision, deleted } = replyOf(f, result?.value);
  if (revision === undefined) return undefined;
  return 2 * revision + (isKeyWrite(f) && deleted !== false ? 0 : 1);
}
