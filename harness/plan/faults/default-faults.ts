// The default faults, for runs that specify none.

import type { Role } from '../../core/roles.ts';
import { minNodesOf } from '../../nemesis/registry.ts';
import type { TestConfig } from '../config/test-config.ts';
import { defaultNemesis } from '../settings/settings.ts';

/** Those that fit the number of nodes. Maelstrom nodes keep their state in memory, so they only get partitions. */
export function defaultFaultsOf(
  { bin, nodes = Infinity, system }: Pick<TestConfig, 'bin' | 'nodes' | 'system'>,
  roles: readonly Role[] | undefined = typeof system === 'object' ? system.roles : undefined,
): readonly string[] {
  const declared = typeof system === 'object' ? system.usualFaults : undefined;
  const servers = roles?.flatMap((role) => (role.isOneShot ? [] : role.nodes)) ?? nodes;
  const size = typeof servers === 'number' ? servers : servers.length;
  const faults = declared ?? (bin === undefined ? defaultNemesis : ['partition']);
  const fitting = faults.filter((entry) => fitsNodes(entry, size));
  // If none of an adapter's faults fits, the test is refused, and does not pass without faults.
  return fitting.length > 0 ? fitting : (declared ?? ['none']);
}

/** Whether a cluster of this size has enough nodes for an entry of `--nemesis`, and those that it names. */
export function fitsNodes(entry: string, size: number): boolean {
  const [fault = ''] = entry.split(/[:/]/);
  const targets: readonly string[] = entry.match(/\bn\d+\b/g) ?? [];
  return minNodesOf(fault) <= size && targets.every((name) => Number(name.slice(1)) <= size);
}
