// What faults would change in a running cluster, in words.

import type { NodeName } from '../../core/environment.ts';
import { faultTraits } from '../../nemesis/registry.ts';

/** A line for each fault. `nodes`: those that it may hit. */
export function plannedChanges(faults: readonly string[], nodes: readonly NodeName[]): readonly string[] {
  return faults.map((fault) => {
    const { onRunningCluster: plan } = faultTraits(fault);
    return 'changes' in plan
      ? `${fault}: ${plan.changes}, on ${nodes.join(', ')}`
      : `${fault}: not allowed, because ${plan.refused}`;
  });
}
