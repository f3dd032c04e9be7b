// The adapter interface. Users write adapters, so all of it is public.

import type { StoreNode, Store as UnpinnedStore } from '../../harness/api/adapter.ts';
import type { PinnedFields } from '../../harness/api/pinned-adapter.ts';

export type * from '../../harness/api/adapter.ts';

/** An adapter with or without a pin. */
export type Store<Connection = StoreNode> = UnpinnedStore<Connection> & Partial<PinnedFields<Connection>>;
