// The default faults, for runs that specify none.

import type { TestConfig } from '../config/test-config.ts';
import { defaultNemesis } from '../settings/settings.ts';

/** Maelstrom nodes keep their state in memory, so they only get partitions. */
export function defaultFaultsOf({
  bin,
  nodes,
  system,
}: Pick<TestConfig, 'bin' | 'nodes' | 'system'>): readonly string[] {
  if (typeof system === 'object' && system.usualFaults !== undefined) return system.usualFaults;
  if (bin === undefined) return defaultNemesis;
  return nodes === 1 || (typeof nodes === 'object' && nodes.length === 1) ? ['none'] : ['partition'];
}
