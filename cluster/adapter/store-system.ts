// Turns any adapter into a `System`.

import { UsageError } from '../../harness/core/errors.ts';
import type { SystemDefinition } from '../../harness/core/system.ts';
import type { Store, StoreNode } from './adapter.ts';
import { adapterSystem } from './adapter-system.ts';
import { hasRoles, type StoreWithRoles } from './roles/role-fields.ts';
import { rolesSystem } from './roles/roles-system.ts';
import { validateRoles } from './roles/validate-roles.ts';
import { validateStore } from './validate-adapter.ts';

/** `directory` contains the store's binary and everything that it needs. `image` replaces the image of the newest version. */
export function storeSystem<Connection = StoreNode>(
  adapter: Store<Connection> | StoreWithRoles<Connection>,
  directory?: string,
  image?: string,
): SystemDefinition {
  const given: unknown = adapter;
  const problem = hasRoles(given) ? validateRoles(given) : validateStore(given);
  if (problem !== undefined) throw new UsageError(`the adapter ${problem}`);
  if (!hasRoles(given)) return adapterSystem(adapter as Store<Connection>, { directory, image });
  if (given.compose !== undefined)
    throw new UsageError("an adapter with compose must be given as a file, such as system: './store.mjs'");
  return rolesSystem(given, { subject: 'the adapter', directory, image });
}
