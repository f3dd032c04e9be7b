import { expect, it } from 'vitest';
import { type Cluster, cluster, network } from '../cluster.fixture.ts';
import { scenesOf } from '../story.ts';

/** All nodes have entries 1 to 9 of term 1. */
function withLog(): Cluster {
  const c = cluster();
  for (const node of ['n2', 'n3']) c.append('n1', node, 1, [1, 1], Array(8).fill(1), 1);
  return c;
}

function refuse(c: Cluster, leader: string, term: number, prevLogIndex: number, hint: object): void {
  c.send(leader, 'n3', { term, prevLogIndex, prevLogTerm: 1, leaderCommit: 1 });
  c.send('n3', leader, { term, success: false, ...hint });
}

it.each<[string, (c: Cluster) => void, string[]]>([
  [
    'has a shorter log in a pre-vote',
    (c) => c.ask('n3', 'n2', 2, [5, 1], false, { preVote: true }),
    ['entries-forgotten'],
  ],
  ['has its whole log in a pre-vote', (c) => c.ask('n3', 'n2', 2, [9, 1], false, { preVote: true }), []],
  [
    'tells the next leader that its log is empty',
    (c) => (c.ask('n2', 'n1', 2, [9, 1]), refuse(c, 'n2', 2, 9, { conflictIndex: 1 })),
    ['entries-forgotten'],
  ],
  ['gives an earlier last index', (c) => refuse(c, 'n1', 1, 12, { lastLogIndex: 8 }), ['entries-forgotten']],
  ['gives its last index', (c) => refuse(c, 'n1', 1, 12, { lastLogIndex: 9 }), []],
  [
    'asks for the middle of its log',
    (c) => refuse(c, 'n1', 1, 10, { conflictIndex: 7 }),
    ['entries-forgotten'],
  ],
  ['asks for the start of its last term', (c) => refuse(c, 'n1', 1, 12, { conflictIndex: 1 }), []],
  ['asks for what follows its commit index', (c) => refuse(c, 'n1', 1, 12, { conflictIndex: 2 }), []],
  ['goes back by ten entries', (c) => refuse(c, 'n1', 1, 16, { conflictIndex: 6 }), []],
  [
    'refuses with unset fields',
    (c) => refuse(c, 'n1', 1, 9, { term: 0, lastLogIndex: 0, conflictIndex: 0 }),
    [],
  ],
  ['campaigns for the term that it was in', (c) => c.ask('n3', 'n2', 1, [9, 1], false), ['term-lost']],
])('a restarted node that %s', (_, go, rules) => {
  const c = withLog();
  c.restart('n3');
  go(c);
  expect(c.rules()).toEqual(rules);
});

it('trusts an ambiguous hint only in a store whose other hints give the end of the log', () => {
  const rulesAfter = (conflictIndex: number) => {
    const c = withLog();
    for (const prev of [11, 12]) refuse(c, 'n1', 1, prev, { conflictIndex });
    c.restart('n3');
    refuse(c, 'n1', 1, 12, { conflictIndex: 1 });
    return c.rules();
  };
  expect([10, 2].map(rulesAfter)).toEqual([['entries-forgotten'], []]);
});

it('finds a reply in an earlier term, unless it may have been made before', () => {
  const snapshot = { term: 2, lastIncludedIndex: 1, lastIncludedTerm: 1 };
  const rulesWith = (before: (c: Cluster) => void) => {
    const c = withLog();
    before(c);
    c.ask('n1', 'n3', 2, [9, 1]);
    c.send('n1', 'n3', snapshot);
    c.send('n3', 'n1', { term: 1, success: true });
    return c.rules();
  };
  expect(rulesWith(() => {})).toEqual(['term-decreased']);
  expect(rulesWith((c) => c.send('n1', 'n3', { ...snapshot, term: 1 }))).toEqual([]);
});

it('finds a term that was taken from a snapshot, in a reply that gives its index', () => {
  const c = network();
  c.ask('n1', 'n2', 2, [9, 1]);
  c.send('n1', 'n2', { term: 2, prevLogIndex: 9, prevLogTerm: 1, entries: [{ term: 2 }], leaderCommit: 9 });
  c.send('n2', 'n1', { term: 2, success: true, matchIndex: 10 });
  refuse(c, 'n1', 2, 9, { conflictIndex: 1 });
  c.send('n1', 'n3', { term: 2, lastIncludedIndex: 9, lastIncludedTerm: 1 });
  c.send('n3', 'n1', { term: 1, success: true, matchIndex: 9 });
  expect(c.rules()).toEqual(['term-decreased']);
});

it('compares the log of a node that campaigns again for the term that it led', () => {
  const c = withLog();
  c.ask('n3', 'n2', 2, [9, 1]);
  c.append('n3', 'n2', 2, [9, 1], [], 1);
  c.restart('n3');
  for (const term of [2, 3]) c.ask('n3', 'n2', term, [0, 0], false);
  expect(c.rules()).toEqual(['term-lost', 'entries-forgotten']);
});

it('draws the log as the refusal describes it', () => {
  const c = withLog();
  c.restart('n3');
  refuse(c, 'n1', 1, 9, { conflictIndex: 4 });
  const scenes = c
    .findings()
    .breaches.flatMap((breach) => scenesOf({ source: 'network', events: c.events }, breach));
  expect(scenes.slice(-2).map(({ nodes }) => nodes[2]?.log[0]?.to)).toEqual([9, 3]);
  expect(scenes.at(-1)?.text).toContain('from index 4');
});

it('names a last term of 0, for the candidate and for its voter', () => {
  const c = withLog();
  c.ask('n3', 'n2', 2, [9, 0]);
  expect(c.findings().breaches).toMatchObject([
    { rule: 'entries-forgotten', fact: expect.stringMatching(/ends with entry 9 of term 0$/) },
    { rule: 'vote-for-older-log', fact: expect.stringMatching(/ends with entry 9 of term 0$/) },
  ]);
});

it('names a last index of 0 in the refusal that shows a loss', () => {
  const c = withLog();
  refuse(c, 'n1', 1, 9, { success: true, lastLogIndex: 9 });
  refuse(c, 'n1', 1, 12, { lastLogIndex: 9 });
  c.restart('n3');
  refuse(c, 'n1', 1, 9, { lastLogIndex: 0 });
  const scenes = c
    .findings()
    .breaches.flatMap((breach) => scenesOf({ source: 'network', events: c.events }, breach));
  expect(scenes.at(-1)?.text).toContain('with last index 0');
});

it.each([
  [11, 6],
  [12, 4],
  [16, 6],
  [14, 7],
])('suspects a loss if a restarted node goes back from entry %i to %i', (prev, conflictIndex) => {
  const findingsAfter = (before: (c: Cluster) => void) => {
    const c = withLog();
    before(c);
    c.restart('n3');
    refuse(c, 'n1', 1, prev, { conflictIndex });
    return c.findings();
  };
  expect(findingsAfter(() => {})).toMatchObject({
    breaches: [],
    suspicions: [
      { rule: 'entries-forgotten', sentence: expect.stringContaining(`no entry ${conflictIndex}`) },
    ],
  });
  expect(findingsAfter((c) => refuse(c, 'n1', 1, prev, { conflictIndex }))).toMatchObject({
    breaches: [],
    doubts: [{ what: 'some refused appends' }],
  });
});

it.each([
  ['only suspected if an earlier reply is still missing', true, [[], ['entries-forgotten']]],
  ['a breach if all earlier appends were answered', false, [['entries-forgotten'], []]],
])('a refusal after a shorter append is %s', (_, isHeldBack, expected) => {
  const c = cluster();
  if (isHeldBack) c.send('n1', 'n3', { term: 1, prevLogIndex: 5, prevLogTerm: 1, leaderCommit: 1 });
  for (let last = 1; last < 80; last++) c.append('n1', 'n3', 1, [last, 1], [1], 1);
  c.append('n1', 'n3', 1, [1, 1], [1], 1);
  for (let i = 0; i < 40; i++) c.append('n1', 'n3', 1, [3, 1], [], 1);
  refuse(c, 'n1', 1, 3, { conflictIndex: 2 });
  expect([c.rules(), c.suspected()]).toEqual(expected);
});
