// Proofs for the bugs in tuning.json.

import { askTwice, prove } from './prove.fixture.ts';

prove('snapshot-not-synced', 'lost write', (cluster) => {
  cluster.elect('a', 'b', 'c');
  cluster.write('a', 5);
  cluster.run(100);
  cluster.powerCycle('a', 'b', 'c');
});

prove('entries-not-synced', 'lost write', (cluster) => {
  cluster.elect('a', 'b', 'c');
  cluster.write('a');
  cluster.powerCycle('a', 'b', 'c');
});

prove('rewind-to-snapshot-crashes', 'crash', (cluster) => {
  cluster.elect('a', 'b', 'c');
  cluster.write('a', 5);
  // The first entry after a's snapshot conflicts with the next leader's.
  cluster.network.only();
  cluster.write('a');
  cluster.elect('b', 'c');
  cluster.write('b');
});

prove('read-round-outlives-term', 'stale read', (cluster) => {
  cluster.elect('a', 'b', 'c');
  cluster.write('a');
  cluster.read('a', 5);
  cluster.restart('a');
  cluster.elect('b', 'a', 'c');
  cluster.write('b');
  // c has confirmed b's next five reads, and now replaces it.
  cluster.elect('c', 'a');
  cluster.write('c');
  cluster.read('b');
});

prove('snapshot-drops-matching-tail', 'lost write', (cluster) => {
  // a takes its snapshot at index 5, and b at 7.
  cluster.elect('a', 'b', 'c');
  cluster.write('a', 5);
  cluster.network.only('ac');
  cluster.write('a', 2);
  cluster.network.only('ab');
  cluster.run(100);
  // Entry 8 is committed without c, and entry 9 stays on a.
  cluster.write('a');
  cluster.network.only();
  cluster.write('a');
  cluster.restart('a');
  // A conflict at 9 makes a ask for everything from 6 on, so b sends its snapshot.
  cluster.campaign('b', 'c');
  cluster.network.only();
  cluster.write('b');
  cluster.network.only('ba');
  cluster.runUntil('a', ({ lastApplied }) => lastApplied === 7);
  cluster.kill('b');
});

prove('pre-vote-clears-vote', 'divergence', (cluster) => {
  askTwice(cluster, () => {
    cluster.network.only();
    cluster.runUntil('c', ({ role }) => role === 'pre-candidate');
  });
});

prove('heartbeat-commits-unchecked', 'divergence', (cluster) => {
  cluster.elect('a', 'b', 'c');
  cluster.network.only();
  cluster.write('a');
  cluster.elect('b', 'c');
  cluster.write('b');
});

prove('snapshot-off-by-one', 'no progress', (cluster) => {
  cluster.elect('a', 'b', 'c');
  cluster.write('a', 4);
  cluster.network.only('ab');
  cluster.write('a');
  cluster.kill('b');
});
