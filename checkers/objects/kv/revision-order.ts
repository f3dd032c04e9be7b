// Orders the operations of one key by the revisions that they returned, without a search. The order is verified. If it is not legal,
// because of a violation or a write with an unknown outcome, the general search decides.

import type { Operation } from '../../history/operation.ts';
import type { Algorithm } from '../../linearizability/algorithm.ts';
import { findOrderError } from '../../linearizability/verify.ts';
import { KeyedRows } from '../unique-values.ts';
import { keyWrites, replyOf } from './kv-calls.ts';

export const revisionOrder: Algorithm = {
  name: 'revision-order',
  applies: (subhistory) => subhistory.operations().some((operation) => placeOf(operation) !== undefined),
  decide(subhistory) {
    const rows = new KeyedRows();
    let last = 0;
    for (const [row, operation] of subhistory.operations().entries()) {
      if (operation.result === undefined) continue;
      const place = placeOf(operation);
      last = Math.max(last, place ?? 0);
      // A refusal has no revision, and most likely came right after the operations that were invoked before it.
      rows.add(row, place ?? last | 1);
    }
    const order = rows.sorted();
    return findOrderError(subhistory, order) === undefined
      ? { validity: 'valid', order, configurations: 0 }
      : { validity: 'unknown', cause: 'limit', bytes: 0, configurations: 0 };
  },
};

/** A write comes before the reads of its revision. */
function placeOf({ call: { f }, result }: Operation): number | undefined {
  const { revision, deleted } = replyOf(f, result?.value);
  if (revision === undefined) return undefined;
  return 2 * revision + (keyWrites.includes(f) && deleted !== false ? 0 : 1);
}
