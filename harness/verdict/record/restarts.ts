// Counts the restarts of a node that is up at the end of its run. Pure.

import type { ItemEvidence } from '../../../checkers/item-evidence.ts';
import type { NodeName } from '../../core/environment.ts';
import type { JudgedRun } from './judged-run.ts';

/** A lower bound: a fault that restarts a node several times within one call, as `crash-loop` does, counts once. */
export function restartsOf(node: NodeName, { timeline, exits }: JudgedRun): ItemEvidence {
  const sightings = timeline.calls
    .map(({ outcome }) => outcome.evidence)
    .flatMap(({ nodes, programs, started, restarted, struck }) => [
      nodes,
      programs,
      started,
      restarted?.killed,
      struck?.killed,
    ])
    .flatMap((byNode) => byNode?.[node] ?? [])
    .filter(({ status }) => status === 'applied');
  const kills = sightings.filter(({ was, now }) => was !== 'dead' && now === 'dead');
  const ownExits = exits.filter(
    (exit) => exit.node === node && exit.stage === 'operations' && !exit.child && !exit.mayBeJob,
  );
  const starts = sightings.filter(({ was, now }) => was === 'dead' && now === 'running');
  const upgrades = sightings.filter(({ was, version }) => was !== 'dead' && version !== undefined);
  // The nemesis may see only one half of a restart: a supervisor starts what it has killed, and it starts what has exited.
  return {
    count: Math.max(kills.length + ownExits.length, starts.length) + upgrades.length,
    unit: 'restarts',
  };
}
