// The nodes that do not claim to keep their state under some of a test's faults.

import type { System } from '../../core/system.ts';
import { rolesOf } from '../../core/system-roles.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import { killsProcess } from '../../nemesis/registry.ts';

interface Test {
  readonly system: System;
  readonly nodes: readonly string[];
  readonly faults: readonly string[];
  /** Maelstrom nodes keep their state in memory. */
  readonly keepsNoState: boolean;
}

export function stateLossesOf({
  system,
  nodes,
  faults,
  keepsNoState,
}: Test): Pick<PlanSummary, 'stateLosses' | 'unsyncedNodes'> {
  const unsynced = rolesOf(system, nodes).flatMap((role) =>
    role.system.syncsLater === true ? role.nodes : [],
  );
  const stateLosses = [
    { faults: faults.filter((fault) => fault === 'power'), nodes: unsynced },
    { faults: faults.filter(killsProcess), nodes: keepsNoState ? nodes : [] },
  ].filter((loss) => loss.faults.length > 0 && loss.nodes.length > 0);
  return {
    ...(stateLosses.length > 0 && { stateLosses }),
    ...(unsynced.length > 0 && faults.includes('power') && { unsyncedNodes: unsynced }),
  };
}
