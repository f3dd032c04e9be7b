// Says so if no run has disturbed the network. Such runs can be valid for a store whose replication is broken.

import { type Extent, hasRuns } from '../../../checkers/coverage/extent.ts';
import { hitsOnlyLinks } from '../../facts/fault-traits.ts';
import { faultTraits } from '../../nemesis/registry.ts';
import type { Omission } from '../runner/omission.ts';

export function networkOmissions(extent: Extent | undefined): readonly Omission[] {
  if (!hasRuns(extent)) return [];
  const name = 'partitions and other network faults';
  if (extent.nodes.every((size) => size === 1))
    return [
      {
        level: 'warning',
        kind: 'other',
        name: `replication, ${name}`,
        why: 'every run with a verdict had only 1 node',
      },
    ];
  const planned = Object.entries(extent.faults).filter(([fault]) => hitsOnlyLinks(faultTraits(fault)));
  if (planned.some(([, count]) => count > 0)) return [];
  return [
    {
      level: 'warning',
      kind: 'other',
      name,
      why: planned.length === 0 ? 'no run with a verdict had one' : 'none took effect',
    },
  ];
}
