// Proofs for some of the bugs in bugs.json.

import { prove } from './prove.fixture.ts';

prove('vote-not-saved', 'divergence', (cluster) => {
  cluster.draws = { a: 0.95, b: 0.9 };
  cluster.restart('a', 'b');
  // b's pre-vote comes from a, and is delayed until c has elected a and restarted.
  cluster.network.only('ba');
  cluster.network.hold('ba', 'replies');
  cluster.run(385);
  cluster.elect('a', 'c');
  cluster.restart('c');
  cluster.network.only('bc');
  cluster.network.release();
  cluster.runUntil('b', ({ role }) => role === 'candidate');
  cluster.elect('b', 'c');
  cluster.write('b');
  cluster.network.only('ac');
  cluster.write('a');
});

prove('stale-vote-counted', 'divergence', (cluster) => {
  cluster.draws = { a: 0.9, c: 0 };
  cluster.network.only('ac');
  cluster.runUntil('a', ({ currentTerm }) => currentTerm === 1);
  cluster.network.hold('ac', 'replies');
  cluster.network.only('ab');
  cluster.runUntil('a', ({ currentTerm }) => currentTerm === 2);
  // c's vote of term 1 arrives, and nothing else on that connection.
  cluster.network.release();
  cluster.network.hold('ac', 'requests');
  cluster.network.only();
  cluster.run(4);
  cluster.elect('c', 'b');
  cluster.write('c');
  cluster.network.only('ab');
  cluster.write('a');
});

prove('vote-by-length', 'lost write', (cluster) => {
  cluster.elect('a', 'b', 'c');
  cluster.network.only();
  cluster.write('a', 2);
  cluster.elect('b', 'c');
  cluster.write('b');
  cluster.kill('b');
  cluster.restart('a', 'c');
  cluster.elect('a', 'c');
});

prove('vote-ignores-snapshot', 'divergence', (cluster) => {
  cluster.elect('a', 'b', 'c');
  cluster.write('a');
  cluster.network.only('ab');
  cluster.write('a', 4);
  cluster.run(100);
  cluster.kill('a');
  cluster.elect('c', 'b');
  cluster.write('c', 6);
  cluster.restart('a');
});

prove('refusal-resets-timer', 'no progress', (cluster) => {
  // This lasts only as long as the node with the shorter log draws the shorter timeouts.
  cluster.draws = { b: 0.9, c: 0 };
  cluster.elect('a', 'b', 'c');
  cluster.network.only('ab');
  cluster.write('a');
  cluster.kill('a');
});

prove('commit-old-term', 'divergence', (cluster) => {
  cluster.elect('a', 'b', 'c');
  cluster.network.only();
  cluster.write('a');
  cluster.campaign('b', 'c');
  cluster.network.only();
  cluster.write('b');
  cluster.restart('a', 'b');
  cluster.elect('a', 'c');
  cluster.kill('a');
  cluster.elect('b', 'c');
});

prove('local-reads', 'stale read', (cluster) => {
  cluster.elect('a', 'b', 'c');
  cluster.elect('b', 'c');
  cluster.write('b');
  cluster.read('a');
});
