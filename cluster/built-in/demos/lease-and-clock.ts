// Lease reads, and the clock that measures the lease (thesis §6.4.1).

import { comparison, type Demo } from './demo.ts';

const backMs = 60_000;

export const leaseAndClock: Demo = {
  name: 'lease-and-clock',
  title: 'a lease measured by a clock that is set back',
  before: [
    'Confirming each read costs a round trip. With a lease, the leader answers alone while no other leader can have been' +
      ' elected. Its reads then depend on time, so the lease needs a clock that cannot be set: the monotonic clock, with a' +
      ' bound on the drift between two nodes. The wall clock can be set.',
  ],
  scenes: () =>
    comparison(
      { nodes: 3 },
      'no leases (the default)',
      ['wall-clock-lease', 'leases measured by the wall clock'],
      async (stage, isMutant) => {
        const { old, isWritten } = await stage.depose((name) => {
          stage.world.machine(name).clock.bumpWall(-backMs);
          stage.trace.add(name, 'wall clock set back by 60 s');
        });
        const isStale = (await stage.read(old)) === 1;
        return {
          outcome: isStale
            ? "Stale read: according to its wall clock, the old leader's lease is valid for another minute."
            : 'The skewed clock had no effect on reads.',
          isAsExpected: isWritten && isStale === isMutant,
        };
      },
    ),
  after: [
    "The other nodes' clocks were correct. One skewed clock is enough, because only the lease holder checks whether" +
      ' the lease is still valid.',
    'The built-in register serves lease reads only on request (--lease-drift-bound). Its leases use the monotonic clock, and expire early by the' +
      ' allowed drift.',
  ],
};
