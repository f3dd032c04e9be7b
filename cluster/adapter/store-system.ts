// Turns any adapter into a `System`.

import { UsageError } from '../../harness/core/errors.ts';
import type { SystemDefinition } from '../../harness/core/system.ts';
import type { Store, StoreNode } from './adapter.ts';
import type { AdapterReading } from './adapter-reading.ts';
import { adapterSystem } from './adapter-system.ts';
import { readAdapter } from './read-adapter.ts';
import type { StoreWithRoles } from './roles/role-fields.ts';
import { rolesSystem, type SystemOptions } from './roles/roles-system.ts';
import { validateStore } from './validate-adapter.ts';

/** `directory` contains the store's binary and everything that it needs. `image` replaces the image of the newest version. */
export function storeSystem<Connection = StoreNode>(
  adapter: Store<Connection> | StoreWithRoles<Connection>,
  directory?: string,
  image?: string,
): SystemDefinition {
  const subject = 'the adapter';
  const reading = readAdapter(adapter, subject);
  if (reading.hasRoles && reading.adapter.compose !== undefined)
    throw new UsageError("an adapter with compose must be given as a file, such as system: './store.mjs'");
  return buildSystem(reading, { subject, directory, image });
}

/** Throws UsageError. */
export function buildSystem(reading: AdapterReading, options: SystemOptions): SystemDefinition {
  return reading.complete(() => {
    if (reading.hasRoles) return rolesSystem(reading, options);
    const problem = validateStore(reading.adapter, reading.actions);
    if (problem !== undefined) throw new UsageError(`${options.subject} ${problem}`);
    return adapterSystem(reading.adapter as Store, reading, options);
  });
}
