// The clusters that a campaign takes from the tests of its system.

import { runningEnvironments } from '../../plan/settings/scopes.ts';
import { minNodesOf } from '../../run/nemesis/registry.ts';
import { type FuzzOptions, maxSize } from '../fuzz/fuzz-options.ts';
import { faultOf, largeClusterSize, nodeCount } from '../fuzz/store/search-space.ts';
import type { GateTest } from './gate-config.ts';

type Cluster = NonNullable<GateTest['nodes']>;

/** A test without `nodes` leaves the campaign its own sizes. */
const defaultSizes = [3, largeClusterSize];

/** None if the campaign has its own, or names a fault for which they are too small. */
export function nodesOfTests(
  tests: readonly GateTest[],
  own: Pick<FuzzOptions, 'nodes' | 'sizes' | 'nemesis'>,
): Pick<FuzzOptions, 'nodes' | 'sizes'> {
  const started = tests.filter(startsItsNodes);
  if ((own.nodes ?? own.sizes) !== undefined || started.every(({ nodes }) => nodes === undefined)) return {};
  const clusters = started.flatMap(({ nodes }): readonly Cluster[] =>
    nodes === undefined ? defaultSizes : [nodes],
  );
  const largest = clusters.reduce((a, b) => (nodeCount(b) > nodeCount(a) ? b : a));
  // A store that is only tested alone may not replicate, so more nodes would convict it.
  if (nodeCount(largest) > 1 && own.nemesis?.some((entry) => !allowsFault(largest, entry))) return {};
  const sizes = [...new Set(clusters.map(nodeCount))];
  // A store may depend on the names of its nodes, which sizes do not have.
  return typeof largest === 'number' && largest <= maxSize ? { sizes } : { nodes: largest };
}

/** The nodes of a running cluster are hosts, which a campaign does not use. */
function startsItsNodes({ environment }: GateTest): boolean {
  return [environment].flat().some((name = '') => !runningEnvironments.includes(name));
}

function allowsFault(cluster: Cluster, entry: string): boolean {
  const hasNode = (name: string): boolean =>
    typeof cluster === 'number' ? Number(name.slice(1)) <= cluster : cluster.includes(name);
  const targets: readonly string[] = entry.match(/\bn\d+\b/g) ?? [];
  return minNodesOf(faultOf(entry)) <= nodeCount(cluster) && targets.every(hasNode);
}
