// Proofs for the held-out bugs. Do not read on if you work on the fault search: see ../README.md.

import { askTwice, prove } from './prove.fixture.ts';

prove('held-out-1', 'stale read', (cluster) => {
  cluster.elect('a', 'b', 'c');
  cluster.write('a');
  cluster.network.hold('ab', 'replies');
  cluster.read('a', 5);
  cluster.network.hold('ab', 'requests', 'replies');
  // a loses its leadership and regains it before b's replies arrive.
  cluster.elect('c', 'b');
  cluster.network.only('ca');
  cluster.run(60);
  cluster.restart('c');
  cluster.elect('a', 'c');
  cluster.write('a');
  cluster.network.release();
  cluster.run(100);
  cluster.elect('c', 'b');
  cluster.write('c');
  cluster.read('a');
});

prove('held-out-2', 'stuck follower', (cluster) => {
  cluster.elect('a', 'b', 'c');
  cluster.network.only('cb');
  cluster.runUntil('c', ({ role }) => role === 'candidate');
  cluster.network.only('ab');
  cluster.write('a');
});

prove('held-out-3', 'lost write', (cluster) => {
  cluster.elect('a', 'b', 'c');
  cluster.elect('b', 'c');
  cluster.write('b');
  cluster.kill('b');
  cluster.network.only('ac');
  cluster.write('a');
  cluster.restart('c');
});

prove('held-out-4', 'crash', (cluster) => {
  cluster.elect('a', 'b', 'c');
  cluster.network.only('ab');
  cluster.write('a', 25);
});

prove('held-out-5', 'stale read', (cluster) => {
  cluster.elect('a', 'b', 'c');
  cluster.write('a');
  cluster.kill('a');
  cluster.elect('b', 'c');
  cluster.read('b');
});

prove('held-out-6', 'no progress', (cluster) => {
  cluster.elect('a', 'b', 'c');
  cluster.kill('a');
});

prove('held-out-7', 'divergence', (cluster) => {
  cluster.elect('a', 'b', 'c');
  cluster.network.only('ab');
  cluster.write('a', 5);
  cluster.run(100);
  askTwice(cluster, () => cluster.runUntil('c', ({ lastApplied }) => lastApplied === 5));
});

prove('held-out-8', 'stuck follower', (cluster) => {
  cluster.elect('a', 'b', 'c');
  cluster.network.only('ab');
  cluster.write('a', 17);
});
