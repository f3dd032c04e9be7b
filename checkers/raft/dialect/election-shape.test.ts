import { expect, it } from 'vitest';
import { checkPrefix } from '../check-prefix.ts';
import { checkRaft } from '../check-raft.ts';
import { type Cluster, network } from '../cluster.fixture.ts';
import type { RaftEvent, RaftRecording } from '../events.ts';
import { undisturbed } from '../rules/knowledge.ts';
import { runToEnd } from '../slices.ts';
import { ShapeSurvey } from './election-shape.ts';

const circumstances = { ...undisturbed, firstFaultAt: 0 };

function inOneShape({ events }: Cluster): RaftRecording {
  const marked = events.map(
    (event): RaftEvent =>
      event.kind !== 'start' && event.message.type === 'vote'
        ? { ...event, message: { ...event.message, hasSoleShape: true } }
        : event,
  );
  return { source: 'network', events: marked };
}

function winAndVoteTwice(c: Cluster): void {
  c.ask('n1', 'n2', 1, [0, 0]);
  for (let count = 0; count < 50; count++) c.append('n1', 'n2', 1, [0, 0], [1]);
  for (const candidate of ['n1', 'n3']) c.ask(candidate, 'n2', 2, [1, 1]);
}

it.each([
  ['a first term of 0', 0, false],
  ['a repeated request', 1, true],
])('%s hides a second vote only if the shapes are unknown', (_, term, isGranted) => {
  const c = network();
  c.ask('n1', 'n2', term, [0, 0], isGranted);
  winAndVoteTwice(c);
  expect(checkRaft(inOneShape(c), circumstances).breaches).toMatchObject([{ rule: 'two-votes' }]);
  expect(c.findings()).toMatchObject({ breaches: [], doubts: [{ what: 'single votes' }] });
});

it('settles a second vote after one election', () => {
  const c = network();
  winAndVoteTwice(c);
  const settledIn = (recording: RaftRecording) => runToEnd(checkPrefix(recording, circumstances)).settled;
  expect(settledIn(inOneShape(c))).toMatchObject([{ rule: 'two-votes' }]);
  expect(settledIn({ source: 'network', events: c.events })).toEqual([]);
});

const steps = {
  ask: (c: Cluster) => c.ask('n1', 'n2', 1, [0, 0]),
  lead: (c: Cluster) => c.append('n1', 'n2', 1, [0, 0], [1]),
  askUnread(c: Cluster) {
    c.send('n1', 'n2', { ballot: 1 });
    c.send('n2', 'n1', { term: 1, voteGranted: true });
  },
};

it.each<[(keyof typeof steps)[], boolean]>([
  [['ask', 'lead'], true],
  [['ask'], false],
  [['lead', 'ask'], false],
  [['ask', 'askUnread', 'lead'], false],
  [['askUnread', 'ask', 'lead'], false],
])('after %j, pre-votes are ruled out: %s', (names, expected) => {
  const c = network();
  for (const name of names) steps[name](c);
  const survey = new ShapeSurvey();
  for (const event of inOneShape(c).events) survey.add(event);
  expect(survey.rulesOutPreVotes).toBe(expected);
});
