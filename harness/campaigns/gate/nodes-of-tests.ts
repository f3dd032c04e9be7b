// The clusters that a campaign takes from the tests of its system.

import { fitsNodes } from '../../plan/faults/default-faults.ts';
import { runningEnvironments } from '../../plan/settings/scopes.ts';
import { type FuzzOptions, maxSize } from '../fuzz/fuzz-options.ts';
import { largeClusterSize, nodeCount } from '../fuzz/store/search-space.ts';
import type { GateTest } from './gate-config.ts';

/** A test without `nodes`, or with too many, leaves the campaign its own sizes. */
const defaultSizes = [3, largeClusterSize];

/** None if the campaign has its own, or names a fault for which they are too small. */
export function nodesOfTests(
  tests: readonly GateTest[],
  own: Pick<FuzzOptions, 'nodes' | 'sizes' | 'nemesis'>,
): Pick<FuzzOptions, 'sizes'> {
  const started = tests.filter(startsItsNodes);
  if ((own.nodes ?? own.sizes) !== undefined || started.every(({ nodes }) => nodes === undefined)) return {};
  const sizes = [...new Set(started.flatMap(sizesOf))];
  const largest = Math.max(...sizes);
  // A store that is only tested alone may not replicate, so more nodes would convict it.
  if (largest === 1) return { sizes };
  return own.nemesis?.some((entry) => !fitsNodes(entry, largest)) ? {} : { sizes };
}

function sizesOf({ nodes }: GateTest): readonly number[] {
  return nodes === undefined || nodeCount(nodes) > maxSize ? defaultSizes : [nodeCount(nodes)];
}

/** The nodes of a running cluster are hosts, which a campaign does not use. */
function startsItsNodes({ environment }: GateTest): boolean {
  return [environment].flat().some((name = '') => !runningEnvironments.includes(name));
}
