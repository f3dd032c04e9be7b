// The default faults, for runs that specify none.

import type { Role } from '../../core/roles.ts';
import type { TestConfig } from '../config/test-config.ts';
import { defaultNemesis } from '../settings/settings.ts';

/** Maelstrom nodes keep their state in memory, so they only get partitions. */
export function defaultFaultsOf(
  { bin, nodes, system }: Pick<TestConfig, 'bin' | 'nodes' | 'system'>,
  roles: readonly Role[] | undefined = typeof system === 'object' ? system.roles : undefined,
): readonly string[] {
  if (typeof system === 'object' && system.usualFaults !== undefined) return system.usualFaults;
  const servers = roles?.flatMap((role) => (role.isOneShot ? [] : role.nodes));
  if (servers?.length === 1) return defaultNemesis.filter((fault) => fault !== 'partition');
  if (bin === undefined) return defaultNemesis;
  return nodes === 1 || (typeof nodes === 'object' && nodes.length === 1) ? ['none'] : ['partition'];
}
