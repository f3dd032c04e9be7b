// Turns any adapter into a `System`.

import { UsageError } from '../../harness/core/errors.ts';
import type { SystemDefinition } from '../../harness/core/system.ts';
import type { Store, StoreNode } from './adapter.ts';
import { adapterSystem } from './adapter-system.ts';
import { readAdapter } from './read-adapter.ts';
import { hasRoles, type StoreWithRoles } from './roles/role-fields.ts';
import { rolesSystem, type SystemOptions } from './roles/roles-system.ts';
import { validateStore } from './validate-adapter.ts';

/** `directory` contains the store's binary and everything that it needs. `image` replaces the image of the newest version. */
export function storeSystem<Connection = StoreNode>(
  written: StoreWithRoles<Connection>,
  directory?: string,
  image?: string,
): SystemDefinition {
  const subject = 'the adapter';
  const adapter = readAdapter(written, subject);
  if (adapter.compose !== undefined)
    throw new UsageError("an adapter with compose must be given as a file, such as system: './store.mjs'");
  return buildSystem(adapter, { subject, directory, image });
}

/** The adapter must have passed `readAdapter`. Throws UsageError. */
export function buildSystem(adapter: StoreWithRoles, options: SystemOptions): SystemDefinition {
  const { fixedPrimary, raft, maxValueBytes } = adapter;
  return {
    ...(hasRoles(adapter) ? rolesSystem(adapter, options) : uniformSystem(adapter, options)),
    ...(fixedPrimary === true && raft !== true && { hasFixedPrimary: true }),
    ...(adapter.delete && { deletesRegisters: true }),
    ...(maxValueBytes !== undefined && { maxValueBytes }),
  };
}

function uniformSystem(adapter: StoreWithRoles, options: SystemOptions): SystemDefinition {
  const problem = validateStore(adapter);
  if (problem !== undefined) throw new UsageError(`${options.subject} ${problem}`);
  return adapterSystem(adapter as Store, options);
}
