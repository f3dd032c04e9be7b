// A lease must end in time, whatever happens to the leader's clocks.

import type { VirtualClock } from '../../world/virtual-clock.ts';
import { ensureCode } from '../api-client.ts';
import type { CheckedCluster } from '../checked-cluster.ts';
import type { FeatureCheck } from '../feature-check.ts';

const leaseRead = ['GET /registers/settled?consistency=lease'] as const;

/** A node notices that its clock went back only if the jump is longer than the time since its last step. */
const clockFaults: Readonly<Record<string, (clock: VirtualClock) => void>> = {
  'clocks are correct': () => {},
  'wall clock stops': (clock) => clock.setWallRate(0),
  'wall clock is set back by 300 ms': (clock) => clock.bumpWall(-300),
  'wall clock is set back by a minute': (clock) => clock.bumpWall(-60_000),
  'monotonic clock is set back by 300 ms': (clock) => clock.bumpMonotonic(-300),
  'monotonic clock is set back by a minute': (clock) => clock.bumpMonotonic(-60_000),
};

async function leaseEnds(cluster: CheckedCluster): Promise<void> {
  const { api, world } = cluster;
  for (const [what, inject] of Object.entries(clockFaults)) {
    const { leader } = cluster.roles();
    const { clock } = world.machine(leader);
    await cluster.pass(100);
    const heal = cluster.cutOff(leader);
    ensureCode(await api.attempt(leader, leaseRead), 'ok');
    cluster.note(`${leader}'s ${what}`);
    inject(clock);
    // The lease lasts 150 ms, and the leader steps down only after 300 ms.
    await cluster.pass(160);
    ensureCode(await api.attempt(leader, leaseRead), 'no-leader', 'timeout');
    cluster.kill(leader);
    clock.reset();
    heal();
    cluster.start(leader);
    await cluster.settle();
  }
}

export const leaseChecks: readonly FeatureCheck[] = [
  {
    claim: 'a lease ends in time, even if a clock is set back',
    flags: ['--lease-drift-bound=2'],
    run: leaseEnds,
  },
];
