// The model has none of these stores, so each row is the reason for one member of the dialect.

import { expect, it } from 'vitest';
import { checkRaftInSlices } from '../check-raft.ts';
import { type Cluster, cluster, network } from '../cluster.fixture.ts';
import { undisturbed } from '../rules/knowledge.ts';
import { runToEnd } from '../slices.ts';
import type { Dialect } from './dialect.ts';

function rulesWith({ events }: Cluster, assumed: Partial<Dialect>) {
  const circumstances = { ...undisturbed, firstFaultAt: 0 };
  const revise = (dialect: Dialect) => ({ ...dialect, ...assumed });
  const findings = runToEnd(checkRaftInSlices({ source: 'network', events }, circumstances, revise));
  return findings.breaches.map(({ rule }) => rule);
}

function elected(): Cluster {
  const c = network();
  for (const voter of ['n2', 'n3']) c.ask('n1', voter, 1, [0, 0]);
  return c;
}

const append = (prevLogIndex: number, leaderCommit: number) => ({
  term: 1,
  prevLogIndex,
  prevLogTerm: Math.min(1, prevLogIndex),
  entries: [{ term: 1 }],
  leaderCommit,
});

it.each<[string, Partial<Dialect>, (c: Cluster) => void]>([
  [
    'numbers entries from 0, and counts the committed ones',
    { commitOffset: 0 },
    (c) => {
      c.append('n1', 'n2', 1, [-1, 0], [1]);
      c.append('n1', 'n2', 1, [0, 1], [1], 1);
    },
  ],
  [
    'marks only the request of a pre-vote',
    { hasUnmarkedPreVoteReplies: false },
    (c) => {
      for (const candidate of ['n1', 'n2']) {
        c.send(candidate, 'n3', { term: 2, lastLogIndex: 0, lastLogTerm: 0, preVote: true });
        c.send('n3', candidate, { term: 2, voteGranted: true });
      }
    },
  ],
  [
    'counts entries from 0 only in its vote requests',
    { isLastIndexComparable: true },
    (c) => {
      c.append('n1', 'n2', 1, [0, 0], [1, 1]);
      c.ask('n2', 'n1', 2, [1, 1]);
      c.append('n2', 'n1', 2, [2, 1], [2]);
    },
  ],
  [
    'acknowledges with the next index',
    { isMatchIndexExact: true },
    (c) => {
      c.send('n1', 'n2', append(0, 0));
      c.send('n2', 'n1', { term: 1, success: true, matchIndex: 2 });
      for (const prev of [1, 2]) c.send('n1', 'n2', append(prev, 1));
      c.send('n2', 'n1', { term: 1, success: true, matchIndex: 3 });
      c.restart('n2');
      c.ask('n2', 'n3', 2, [2, 1]);
    },
  ],
  [
    'gives the end of its log in only some vote requests',
    { omitsZeros: true },
    (c) => {
      c.events.length = 0;
      c.ask('n1', 'n2', 1, [0, 0], true, { candidateId: 'n1' });
      c.append('n1', 'n2', 1, [0, 0], [1]);
      c.send('n2', 'n3', { candidateId: 'n2', type: 'RequestVote', term: 2, tip: 1 });
    },
  ],
  [
    'omits zeros, and gives no log in a pre-vote',
    { showsLastIn: { vote: true, preVote: true } },
    (c) => {
      c.events.length = 0;
      c.ask('n1', 'n2', 2, [1, 1], true, { candidateId: 'n1' });
      c.append('n1', 'n2', 2, [1, 1], [2]);
      c.restart('n2');
      c.send('n2', 'n3', { type: 'RequestVote', term: 3, preVote: true });
    },
  ],
  [
    'refuses with `false`, and may omit the index from an acknowledgment',
    { showsRefusals: false },
    (c) => {
      c.send('n1', 'n2', append(0, 0));
      c.send('n2', 'n1', { term: 1, success: true, matchIndex: 1 });
      c.append('n1', 'n2', 1, [1, 1], [1], 1);
      c.append('n1', 'n3', 1, [2, 1], [], 2, false);
    },
  ],
])('accepts a store that %s, which %j would convict', (_, assumed, play) => {
  const c = elected();
  play(c);
  expect(c.rules()).toEqual([]);
  expect(rulesWith(c, assumed)).not.toEqual([]);
});

it('finds a loss of committed entries that a store with snapshots could explain', () => {
  const c = cluster();
  c.append('n1', 'n3', 1, [1, 1], Array(8).fill(1), 1);
  c.append('n1', 'n3', 1, [9, 1], [], 9);
  c.restart('n3');
  c.send('n1', 'n3', append(10, 9));
  c.send('n3', 'n1', { term: 1, success: false, conflictIndex: 7 });
  expect(c.rules()).toEqual(['entries-forgotten']);
  expect(rulesWith(c, { hasSnapshots: true })).toEqual([]);
});
