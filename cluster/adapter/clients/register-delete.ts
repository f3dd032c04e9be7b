// Reads an adapter's field `delete`.

import { parsePin } from '../../../harness/core/pinned-versions.ts';
import type { Store } from '../adapter.ts';

/** Undefined without a pin, where a member of that name is the adapter's own. */
export function deleteOf<Connection>(store: Store<Connection>): Store<Connection>['delete'] {
  return parsePin(store.faultline) === undefined ? undefined : store.delete;
}
