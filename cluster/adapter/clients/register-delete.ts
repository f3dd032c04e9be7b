// Reads an adapter's field `delete`, and the results of that call.

import type { Outcome } from '../../../checkers/history/operation.ts';
import { parsePin } from '../../../harness/core/pinned-versions.ts';
import type { Store } from '../adapter.ts';
import { valueOfReply } from './call-results.ts';

/** Undefined without a pin, where a member of that name is the adapter's own. */
export function deleteOf<Connection>(store: Store<Connection>): Store<Connection>['delete'] {
  return parsePin(store.faultline) === undefined ? undefined : store.delete;
}

/** Throws for the results that do not acknowledge a write either. Any other, such as a count of keys, is dropped. */
export async function deleteOutcome(answer: unknown): Promise<Outcome> {
  await valueOfReply(answer, 'delete');
  return { type: 'ok' };
}
