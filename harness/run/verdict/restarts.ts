// Counts the restarts of a node that is up at the end of its run. Pure.

import type { NodeEvidence } from '../../../checkers/faults/fault-record.ts';
import type { ItemEvidence } from '../../../checkers/item-evidence.ts';
import type { NodeName } from '../../core/environment.ts';
import type { JudgedRun } from './excuse.ts';

/** It has come back each time that it went down, whether a heal or its supervisor started it. */
export function restartsOf(node: NodeName, { timeline, exits }: JudgedRun): ItemEvidence {
  const byFaults = timeline.calls
    .flatMap(({ outcome: { evidence } }) => [
      evidence.nodes,
      evidence.programs,
      evidence.restarted?.killed,
      evidence.struck?.killed,
    ])
    .filter((sightings) => wentDown(sightings?.[node]));
  const bySupervisor = exits.filter(
    (exit) => exit.node === node && exit.isSupervised && exit.at !== undefined,
  );
  return { count: byFaults.length + bySupervisor.length, unit: 'restarts' };
}

/** Some faults, such as an upgrade, start the node again within the same call. */
function wentDown({ was, now, readyMs }: NodeEvidence = {}): boolean {
  return was !== 'dead' && (now === 'dead' || readyMs !== undefined);
}
