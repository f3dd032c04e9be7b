import { describe, expect, it } from 'vitest';
import type { Json } from '../json.ts';
import { type Cluster, cluster, network } from './cluster.fixture.ts';
import { recognize } from './reading/recognize.ts';
import { type Breach, breachSentence } from './rule-names.ts';
import { scenesOf } from './story.ts';

/** n1 has given entry 2 only to n2, who then leads term 2 with the vote of n3. */
function withInheritedEntry(c: Cluster) {
  c.send('n1', 'n2', {
    term: 1,
    prevLogIndex: 1,
    prevLogTerm: 1,
    entries: [{ term: 1, command: 'x' }],
    leaderCommit: 1,
  });
  c.restart('n2');
  c.ask('n2', 'n3', 2, [2, 1]);
  c.append('n2', 'n3', 2, [1, 1], [1], 1);
}

const breaches: [string, (c: Cluster) => void][] = [
  ['two-votes', (c) => (c.ask('n1', 'n3', 2, [1, 1]), c.restart('n3'), c.ask('n2', 'n3', 2, [1, 1]))],
  ['vote-for-older-log', (c) => (c.append('n1', 'n2', 1, [1, 1], [1], 1), c.ask('n3', 'n2', 2, [1, 1]))],
  [
    'leader-without-majority',
    (c) => (c.ask('n2', 'n3', 2, [1, 1], false), c.append('n2', 'n3', 2, [1, 1], [], 1)),
  ],
  ['term-decreased', (c) => (c.ask('n2', 'n3', 2, [1, 1]), c.append('n1', 'n3', 1, [1, 1], [1], 1))],
  ['term-lost', (c) => (c.ask('n2', 'n3', 5, [1, 1]), c.restart('n3'), c.ask('n3', 'n1', 2, [1, 1], false))],
  ['commit-without-majority', (c) => c.append('n1', 'n2', 1, [1, 1], [1], 2)],
  ['old-term-committed', (c) => (withInheritedEntry(c), c.append('n2', 'n3', 2, [2, 1], [], 2))],
  [
    'unmatched-append',
    (c) => (c.append('n1', 'n2', 1, [1, 1], [1], 1), c.append('n1', 'n3', 1, [2, 1], [1], 1)),
  ],
  ['entries-forgotten', (c) => (c.restart('n3'), c.ask('n3', 'n2', 2, [0, 0], false))],
  [
    'entries-forgotten',
    (c) => {
      c.append('n1', 'n3', 1, [1, 1], [1, 1], 1);
      c.append('n1', 'n3', 1, [1, 1], [1], 1);
      c.send('n1', 'n3', { term: 1, prevLogIndex: 3, prevLogTerm: 1, leaderCommit: 1 });
      c.send('n3', 'n1', { term: 1, success: false, conflictIndex: 3 });
    },
  ],
  [
    'diverged',
    (c) =>
      c.send('n1', 'n2', {
        term: 1,
        prevLogIndex: 0,
        prevLogTerm: 0,
        entries: [{ term: 1, command: 'y' }],
        leaderCommit: 1,
      }),
  ],
  [
    'unmatched-commit',
    (c) => {
      c.append('n1', 'n2', 1, [1, 1], [1, 1], 1);
      c.append('n1', 'n2', 1, [3, 1], [], 3);
      c.send('n1', 'n3', { term: 1, prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 3 });
      c.send('n3', 'n1', { term: 1, success: true, commitIndex: 3 });
    },
  ],
];

it.each(breaches)('finds %s, and no other breach', (rule, go) => {
  const c = cluster();
  expect(c.rules()).toEqual([]);
  go(c);
  expect(c.rules()).toEqual([rule]);
});

it('finds two leaders, and a leader that lacks a committed entry', () => {
  const c = cluster();
  c.append('n1', 'n2', 1, [1, 1], [1], 1);
  c.append('n1', 'n2', 1, [2, 1], [], 2);
  c.ask('n3', 'n2', 2, [1, 1]);
  c.append('n3', 'n2', 2, [1, 1], [2], 1);
  c.ask('n1', 'n2', 2, [2, 1]);
  c.append('n1', 'n2', 2, [1, 1], [], 1);
  expect(c.rules()).toEqual(expect.arrayContaining(['committed-entry-lost', 'two-leaders']));
});

describe('a correct store may', () => {
  it.each<[string, (c: Cluster) => void]>([
    [
      'grant several pre-votes',
      (c) => ['n1', 'n2'].map((from) => c.ask(from, 'n3', 2, [1, 1], true, { preVote: true })),
    ],
    [
      'refuse entries that its disk does not take, after a bare heartbeat',
      (c) => (c.append('n1', 'n3', 1, [0, 0], []), c.append('n1', 'n3', 1, [1, 1], [1], 1, false)),
    ],
    [
      'give every request the same ID',
      (c) => {
        const append = { id: 0, term: 1, prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 1 };
        c.send('n1', 'n2', { ...append, entries: [{ term: 1 }] });
        c.send('n1', 'n2', append);
        c.send('n2', 'n1', { id: 0, term: 1, success: true });
        c.append('n1', 'n3', 1, [1, 1], [], 2);
      },
    ],
    [
      'acknowledge with a heartbeat what it got before',
      (c) => {
        const append = { term: 1, prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 1 };
        c.send('n1', 'n2', { ...append, id: 1, entries: [{ term: 1 }] });
        c.send('n1', 'n2', { ...append, id: 2 });
        c.send('n2', 'n1', { id: 2, term: 1, success: true, matchIndex: 2 });
        c.append('n1', 'n3', 1, [1, 1], [], 2);
      },
    ],
    [
      'ask learners for votes',
      (c) => {
        for (const learner of ['n4', 'n5', 'n6'])
          c.send('n2', learner, { term: 2, lastLogIndex: 1, lastLogTerm: 1 });
        c.ask('n2', 'n3', 2, [1, 1]);
        c.append('n2', 'n3', 2, [1, 1], [], 1);
      },
    ],
    [
      "send its old term with its successor's log and commit index",
      (c) => {
        c.ask('n2', 'n3', 2, [1, 1]);
        c.send('n1', 'n3', {
          term: 1,
          prevLogIndex: 1,
          prevLogTerm: 1,
          entries: [{ term: 1 }],
          leaderCommit: 1,
        });
        c.append('n2', 'n1', 2, [1, 1], [2], 1);
        c.append('n2', 'n1', 2, [2, 2], [], 2);
        c.send('n1', 'n3', { term: 1, prevLogIndex: 2, prevLogTerm: 2, leaderCommit: 2 });
        c.ask('n2', 'n1', 3, [2, 2]);
        c.append('n2', 'n1', 3, [2, 2], [], 2);
      },
    ],
    [
      'refuse a heartbeat without a reason, after a shorter append',
      (c) => {
        c.append('n1', 'n3', 1, [1, 1], [1, 1], 1);
        c.append('n1', 'n3', 1, [1, 1], [1], 1);
        c.append('n1', 'n3', 1, [3, 1], [], 1, false);
      },
    ],
    ['repeat its vote', (c) => (c.ask('n2', 'n3', 2, [1, 1]), c.restart('n3'), c.ask('n2', 'n3', 2, [1, 1]))],
    [
      'lose a term in which it has only campaigned',
      (c) => (c.ask('n3', 'n2', 2, [1, 1], false), c.restart('n3'), c.append('n1', 'n3', 1, [1, 1], [1], 1)),
    ],
    ['refuse an append that it could accept', (c) => c.append('n1', 'n3', 1, [1, 1], [], 1, false)],
    [
      'refuse appends while it starts',
      (c) => (c.restart('n3'), c.append('n1', 'n3', 1, [1, 1], [], 1, false)),
    ],
    [
      'commit an old entry by one of its own term',
      (c) => (
        withInheritedEntry(c), c.append('n2', 'n3', 2, [2, 1], [2], 1), c.append('n2', 'n3', 2, [3, 2], [], 3)
      ),
    ],
    [
      'commit an old entry that every node has',
      (c) => (
        withInheritedEntry(c), c.append('n2', 'n1', 2, [1, 1], [1], 1), c.append('n2', 'n3', 2, [2, 1], [], 2)
      ),
    ],
    [
      'answer pipelined appends later',
      (c) => {
        for (const index of [1, 2])
          c.send('n1', 'n2', {
            term: 1,
            prevLogIndex: index,
            prevLogTerm: 1,
            entries: [{ term: 1 }],
            leaderCommit: 1,
          });
        c.send('n2', 'n1', { term: 1, success: true });
        c.restart('n2');
        c.ask('n2', 'n3', 2, [2, 1]);
      },
    ],
    [
      'get entries in a form that is not recognized',
      (c) => {
        c.append('n1', 'n2', 1, [1, 1], [1], 1);
        c.send('n1', 'n3', { state: { k: 1 }, upTo: 2 });
        c.append('n1', 'n3', 1, [2, 1], [1], 2);
      },
    ],
  ])('%s', (_, go) => {
    const c = cluster();
    go(c);
    expect(c.rules()).toEqual([]);
  });

  it('forget everything once a fault has destroyed its state, but not before', () => {
    const c = cluster();
    c.restart('n3');
    c.ask('n3', 'n2', 2, [0, 0], false);
    expect(c.findings({ stateLostAt: new Map([['n3', 1]]) })).toMatchObject({
      breaches: [],
      doubts: [{ what: expect.stringContaining('n3') }],
    });
    expect(
      c.rules({
        stateLostAt: new Map([
          ['n3', 1e6],
          ['n2', 1],
        ]),
      }),
    ).toEqual(['entries-forgotten']);
  });

  it('run two groups that its messages do not name, which are then not checked', () => {
    const c = cluster();
    c.ask('n2', 'n3', 1, [0, 0]);
    for (let i = 0; i < 5; i++) for (const leader of ['n1', 'n2']) c.append(leader, 'n3', 1, [0, 0], []);
    expect(c.findings({ firstFaultAt: Infinity })).toMatchObject({
      messages: 0,
      breaches: [],
      doubts: [{ why: expect.stringContaining('several Raft groups') }],
    });
  });
});

it('does not pair by numbers that each node counts for itself', () => {
  const c = network();
  c.ask('n1', 'n2', 1, [0, 0]);
  for (let i = 1; i < 30; i++) {
    const append = { term: 1, prevLogIndex: i - 1, prevLogTerm: Math.sign(i - 1), leaderCommit: i - 1 };
    c.send('n1', 'n2', { ...append, msgId: i + 1, entries: [{ term: 1 }] });
    c.send('n2', 'n1', { msgId: i, term: 1, success: true });
  }
  expect(c.findings()).toMatchObject({ breaches: [], cases: { 'commit-without-majority': 28 } });
});

it('names the situations that were reached', () => {
  const c = cluster();
  expect(c.findings().situations).toEqual([]);
  withInheritedEntry(c);
  c.ask('n1', 'n3', 3, [1, 1], false);
  expect(c.findings().situations).toEqual(['older-log-refused', 'entries-inherited']);
});

it('tells the votes and the restart before a second vote', () => {
  const c = cluster();
  c.restart('n3');
  breaches[0]?.[1](c);
  const [breach] = c.findings().breaches;
  const scenes = scenesOf({ source: 'network', events: c.events }, breach as NonNullable<typeof breach>);
  expect(scenes.filter(({ from }) => from === 'n3').map(({ text }) => text)).toEqual(
    expect.arrayContaining(['votes for n1 in term 2', 'restarts', 'votes for n2 in term 2']),
  );
  expect(scenes.at(-1)?.nodes[2]).toMatchObject({
    votedFor: ['n1', 'n2'],
    log: [{ term: 1, from: 1, to: 1 }],
  });
});

it.each([
  ['n3', 'the rename of a to b', 'restarts after a power loss that dropped the rename of a to b'],
  ['n3', undefined, 'restarts after a power loss'],
  ['n1', 'the rename of a to b', 'restarts'],
])('after a power loss of %s that dropped %s, the node that votes twice %s', (node, dropped, scene) => {
  const c = cluster();
  c.ask('n1', 'n3', 2, [1, 1]);
  const powerLosses = [{ node, time: c.events.length, ...(dropped && { dropped }) }];
  c.restart('n3');
  c.ask('n2', 'n3', 2, [1, 1]);
  const [breach] = c.findings({ powerLosses }).breaches as [Breach];
  const isHit = node === 'n3';
  expect(breach.fact).toBe(
    `in term 2, n3 voted for n1, ${isHit ? 'lost power, ' : ''}restarted, and then voted for n2`,
  );
  expect(breach.damage).toBe(isHit && dropped ? `the power loss at 0.0 s had dropped ${dropped}` : undefined);
  const scenes = scenesOf({ source: 'network', events: c.events }, breach, powerLosses);
  expect(scenes.map(({ text }) => text)).toContain(scene);
});

it('blames no power loss that came before the first vote', () => {
  const c = cluster();
  const powerLosses = [{ node: 'n3', time: c.events.length, dropped: 'bytes 0–9 of log' }];
  c.restart('n3');
  c.ask('n1', 'n3', 2, [1, 1]);
  c.restart('n3');
  c.ask('n2', 'n3', 2, [1, 1]);
  expect(c.findings({ powerLosses }).breaches.map(breachSentence)).toEqual([
    expect.not.stringContaining('power'),
  ]);
});

it('draws a follower without the entry that never reached it', () => {
  const c = cluster();
  c.append('n1', 'n2', 1, [1, 1], [1], 1);
  c.append('n1', 'n3', 1, [2, 1], [1], 1);
  const scenes = c
    .findings()
    .breaches.flatMap((breach) => scenesOf({ source: 'network', events: c.events }, breach));
  expect(scenes.at(-1)?.nodes.map(({ log }) => log[0]?.to)).toEqual([3, 2, 1]);
});

it('tells the stale vote that a leader has counted', () => {
  const c = cluster();
  for (const term of [2, 3]) c.send('n2', 'n3', { term, lastLogIndex: 1, lastLogTerm: 1 });
  c.send('n3', 'n2', { term: 2, voteGranted: true });
  c.append('n2', 'n3', 3, [1, 1], [], 1);
  const scenes = c
    .findings()
    .breaches.flatMap((breach) => scenesOf({ source: 'network', events: c.events }, breach));
  expect(scenes.map(({ text }) => text)).toContain('receives from n3 a vote in term 2');
});

it('holds a follower to an acknowledgment that gives no term', () => {
  const c = network();
  c.ask('n1', 'n2', 1, [0, 0]);
  c.send('n1', 'n2', { term: 1, prevLogIndex: 0, entries: [{ term: 1 }], leaderCommit: 0 });
  c.send('n2', 'n1', { success: true, matchIndex: 1 });
  c.send('n1', 'n2', { term: 1, prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 1 });
  c.restart('n2');
  c.ask('n2', 'n1', 2, [0, 0], false);
  expect(c.rules()).toEqual(['entries-forgotten']);
});

it.each<[string, Json, string, object]>([
  [
    'snake case',
    { term: 2, last_log_index: 5, last_log_term: 1 },
    '',
    { type: 'vote', last: { index: 5, term: 1 } },
  ],
  [
    'a path',
    { Term: 2, LastLogIndex: 5, LastLogTerm: 1 },
    '/raft/pre-vote',
    { type: 'vote', isPreVote: true },
  ],
  [
    'an envelope',
    { type: 'RequestVoteResponse', payload: '{"term":2,"granted":true}' },
    '',
    { type: 'vote-reply', granted: true },
  ],
  [
    'a wrapped refusal',
    { success: true, data: { term: 2, success: false } },
    '',
    { type: 'append-reply', success: false },
  ],
  ['forwarded entries', { type: 'forward_entries', term: 2, entries: [{ op: 1 }] }, '', { type: 'other' }],
  [
    'a forwarded append to a list',
    { type: 'append', term: 2, leaderId: 'n1', key: 1 },
    '',
    { type: 'other' },
  ],
  ['the receipt of a request', { success: true }, '', { type: 'other' }],
  ['a forwarded call', { type: 'forwardResult', term: 2, success: true }, '', { type: 'other' }],
  [
    'entries under another name',
    { term: 2, prevLogIndex: 1, batch: [{ term: 2 }] },
    '',
    { type: 'other', mayHoldEntries: true },
  ],
])('recognizes %s', (_, json, label, expected) => {
  expect(recognize(json, { label })).toMatchObject([expected]);
});

it("keeps none of the store's keys from an unread message", () => {
  const unread = recognize({
    type: 'sync',
    id: 'secret',
    op: 'SET:secret',
    data: { secret: 1 },
    body: { term: 1, at: 2 },
  });
  expect(unread[0]?.outline).toContain('"at"');
  expect(JSON.stringify(unread)).not.toContain('secret');
});

it('checks votes although one was duplicated, and only requests name the group', () => {
  const c = network();
  const ask = (candidate: string, term: number) => {
    c.send(candidate, 'n2', { group: 7, term, lastLogIndex: 0, lastLogTerm: 0 });
    c.send('n2', candidate, { term, voteGranted: true });
  };
  ask('n1', 1);
  c.send('n2', 'n1', { term: 1, voteGranted: true });
  c.send('n1', 'n2', { group: 7, term: 1, prevLogIndex: 0, leaderCommit: 0 });
  for (const candidate of ['n1', 'n3']) ask(candidate, 2);
  expect(c.rules()).toEqual(['two-votes']);
});

it('keeps no contents of an entry, and hashes them whatever the order of their members', () => {
  const read = (command: Json) => recognize({ term: 1, prevLogIndex: 0, entries: [{ term: 1, command }] });
  expect(read({ key: 'secret', value: 1 })).toEqual(read({ value: 1, key: 'secret' }));
  expect(read({ key: 'secret', value: 1 })).not.toEqual(read({ key: 'secret', value: 2 }));
  expect(JSON.stringify(read({ key: 'secret' }))).not.toContain('secret');
});

it('ignores the term that leaders fill in for the index before the first entry', () => {
  const c = network();
  for (const [term, leader, peer] of [
    [1, 'n1', 'n2'],
    [2, 'n2', 'n3'],
  ] as const) {
    c.ask(leader, peer, term, [term - 1, term - 1]);
    c.append(leader, peer, term, [0, term], [1, 2].slice(0, term));
    c.append(leader, peer, term, [term, term], [], term);
  }
  expect(c.rules()).toEqual([]);
  c.append('n2', 'n1', 2, [2, 2], [2, 2], 4);
  expect(c.rules()).toContain('commit-without-majority');
});

it('takes the only flag of a response for its outcome', () => {
  const request = { type: 'vote', term: 1 } as const;
  expect(recognize({ term: 1, result: true }, { request })).toEqual([
    { type: 'vote-reply', term: 1, granted: true },
  ]);
  expect(recognize({ term: 1, result: true, yes: false }, { request })).toMatchObject([{ type: 'other' }]);
  expect(recognize({ term: 1, result: true })).toMatchObject([{ type: 'other' }]);
});

it('reads only the struct of an envelope that is set', () => {
  const unset = {
    Term: 2,
    Vote: { LastLogIndex: 0, LastLogTerm: 0 },
    VoteReply: { VoteGranted: false },
    Append: { PrevLogIndex: 0, Entries: [], LeaderCommit: 0 },
  };
  expect(recognize({ ...unset, VoteReply: { VoteGranted: true } })).toEqual([
    { type: 'vote-reply', term: 2, granted: true },
  ]);
  expect(recognize(unset)).toMatchObject([{ type: 'other' }]);
});

it("notes an entry's list of members only if it is set", () => {
  const entries = [[], ['n1']].map((members) => ({ term: 1, members }));
  expect(recognize({ term: 1, prevLogIndex: 0, entries })).toEqual([
    expect.objectContaining({ entries: [{ term: 1 }, { term: 1, memberFields: [expect.anything()] }] }),
  ]);
});

it.each([
  [2, []],
  [3, ['commit-without-majority']],
])('a leader that could commit entry 2 in its second term sends %i in its first: %j', (commit, rules) => {
  const nodes = cluster();
  nodes.ask('n1', 'n2', 2, [1, 1]);
  nodes.append('n1', 'n2', 2, [1, 1], [2], 1);
  nodes.append('n1', 'n3', 1, [1, 1], [], commit);
  expect(nodes.rules()).toEqual(rules);
});
