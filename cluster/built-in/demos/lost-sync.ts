// Power loss, and writes that were not synced (figure 2, persistent state).

import { Stream } from '../../../harness/core/random.ts';
import { type Decisions, seededDecisions } from '../simulator/world/decisions.ts';
import { comparison, type Demo } from './demo.ts';

export const lostSync: Demo = {
  name: 'lost-fsync',
  title: 'an acknowledged write that is lost in a power failure',
  before: [
    'Written data is durable only once fsync has returned. Until then it is in the page cache, which survives a process' +
      ' crash but not a power loss. So a test that only kills processes cannot find a missing fsync.',
  ],
  scenes: () =>
    comparison(
      { nodes: 3, decisions: worstLosses() },
      'nodes sync before they acknowledge',
      ['no-sync', 'nodes never sync'],
      async (stage, isMutant) => {
        stage.start(...stage.names);
        const leader = await stage.elected();
        await stage.pass(200);
        const isDone = await stage.write(leader, 1);
        for (const name of stage.names) stage.world.machine(name).powerOff();
        stage.trace.add(undefined, 'all nodes lose power, and restart');
        stage.start(...stage.names);
        const next = await stage.elected();
        await stage.pass(200);
        const isLost = (await stage.read(next)) !== 1;
        return {
          outcome: isLost ? 'The acknowledged write is lost.' : 'The acknowledged write is still there.',
          isAsExpected: isDone && isLost === isMutant,
        };
      },
    ),
  after: ['Figure 2 of the Raft paper: "updated on stable storage before responding to RPCs".'],
};

/** A power loss discards all unsynced data. Seeded decisions would keep a random part of it. */
function worstLosses(): Decisions {
  const defaults = seededDecisions(Stream.of(1));
  return {
    at: (place) =>
      place.endsWith('/power-loss') ? { happens: () => false, amount: () => 0 } : defaults.at(place),
  };
}
