import { expect, it } from 'vitest';
import { type ActivityScope, activityIn } from './activity.ts';
import { activityText } from './activity-text.ts';
import { type Cluster, cluster } from './cluster.fixture.ts';
import type { RaftRecording } from './events.ts';

type Round = (nodes: Cluster, term: number) => void;

/** Three rounds between n2 and n3, after a healthy start. */
function textOf(
  round: Round,
  recording: Partial<RaftRecording> = {},
  scope: Partial<ActivityScope> = {},
): string | undefined {
  const nodes = cluster();
  const from = nodes.events.length;
  for (const term of [2, 3, 4]) round(nodes, term);
  const activity = activityIn(
    { source: 'network', events: nodes.events, ...recording },
    { nodes: ['n2', 'n3'], from, to: 1_000, ...scope },
  );
  return activity && activityText(activity);
}

const election: Round = (nodes, term) => nodes.ask('n2', 'n3', term, [1, 1]);

it.each<[string, Round]>([
  ['n2 asked n3 for 3 votes (all granted), but no node sent an append', election],
  [
    'n2 asked n3 for 3 pre-votes (all granted), but no node asked for a vote',
    (nodes) => nodes.ask('n2', 'n3', 2, [1, 1], true, { preVote: true }),
  ],
  [
    'n2 sent 3 appends to n3 in 3 terms (all refused)',
    (nodes, term) => nodes.append('n2', 'n3', term, [1, 1], [term], 1, false),
  ],
  [
    'n2 asked n3 for 3 votes, but n3 sent no Raft message',
    (nodes, term) => nodes.send('n2', 'n3', { term, lastLogIndex: 1, lastLogTerm: 1 }),
  ],
  ['the nodes sent each other no vote request or append', (nodes) => nodes.append('n1', 'n2', 1, [1, 1], [])],
])('%s', (text, round) => {
  expect(textOf(round)).toBe(`meanwhile, ${text}`);
});

it('adds up many senders', () => {
  const round: Round = (nodes, term) =>
    nodes.ask(`n${term - 1}`, `n${((term - 1) % 3) + 1}`, term, [1, 1], term === 2);
  expect(textOf(round, {}, { nodes: ['n1', 'n2', 'n3'] })).toContain(
    'n1, n2 and n3 asked each other for 3 votes (1 granted, 2 refused)',
  );
});

it('calls no message missing if the recording may lack it', () => {
  const withUnread: Round = (nodes, term) => {
    election(nodes, term);
    nodes.events.push({
      kind: 'send',
      time: nodes.events.length,
      node: 'n2',
      peer: 'n3',
      message: { type: 'other' },
    });
  };
  for (const text of [
    textOf(election, { isCutOff: true }),
    textOf(election, { source: 'files' }),
    textOf(withUnread),
  ])
    expect(text).toBe('in the messages that could be read, n2 asked n3 for 3 votes (all granted)');
  expect(textOf(election, { isCutOff: true }, { from: 500 })).toBeUndefined();
});
