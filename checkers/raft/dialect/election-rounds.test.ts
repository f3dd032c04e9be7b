import { expect, it } from 'vitest';
import { checkRaft } from '../check-raft.ts';
import { type Cluster, cluster, network } from '../cluster.fixture.ts';
import { undisturbed } from '../rules/knowledge.ts';
import { scenesOf } from '../story.ts';
import { ElectionSurvey } from './election-habits.ts';

/** n1 has founded the cluster alone, so any later election may be a transfer. */
function founded(): Cluster {
  const c = network();
  for (const follower of ['n2', 'n3']) c.append('n1', follower, 1, [0, 0], [1]);
  return c;
}

function elect(c: Cluster, leader: string, voter: string, term: number): void {
  c.ask(leader, voter, term, [1, 1]);
  c.append(leader, voter, term, [1, 1], []);
}

it('finds a second vote for a request that left after its sender had begun to follow', () => {
  const c = founded();
  elect(c, 'n3', 'n2', 2);
  c.append('n3', 'n1', 2, [1, 1], []);
  c.ask('n1', 'n2', 2, [1, 1]);
  elect(c, 'n1', 'n2', 3);
  expect(c.rules()).toEqual(['two-votes']);
});

it('takes no request that is repeated after a restart for a second round', () => {
  const c = founded();
  c.ask('n3', 'n2', 2, [1, 1]);
  c.restart('n3');
  elect(c, 'n3', 'n2', 2);
  c.ask('n1', 'n2', 2, [1, 1]);
  expect(c.rules()).toEqual(['two-votes']);
});

it('accepts unmarked pre-votes, which the first election skips', () => {
  const c = cluster();
  for (const candidate of ['n1', 'n3']) c.ask(candidate, 'n2', 2, [1, 1]);
  elect(c, 'n3', 'n2', 2);
  expect(c.findings()).toMatchObject({ breaches: [], doubts: [{ what: 'single votes' }] });
});

it.each([
  ['current', 1],
  ['next', 2],
])('accepts unmarked pre-votes for the %s term, which transfers skip', (_, term) => {
  const c = founded();
  for (const candidate of ['n1', 'n3']) c.ask(candidate, 'n2', term, [1, 1]);
  elect(c, 'n3', 'n2', 2);
  elect(c, 'n2', 'n1', 3);
  elect(c, 'n1', 'n3', 4);
  expect(c.findings()).toMatchObject({ breaches: [], doubts: [{ what: 'single votes' }] });
});

/** n2 says yes to a request for term 2, and replies with term 1. */
function grantWithOldTerm(c: Cluster, candidate: string): void {
  c.send(candidate, 'n2', { term: 2, lastLogIndex: 1, lastLogTerm: 1 });
  c.send('n2', candidate, { term: 1, voteGranted: true });
}

it("finds a second vote if candidates win with grants that have the voter's earlier term", () => {
  const c = founded();
  grantWithOldTerm(c, 'n3');
  c.append('n3', 'n2', 2, [1, 1], []);
  c.restart('n2');
  c.ask('n1', 'n2', 2, [1, 1]);
  expect(c.rules()).toEqual(['two-votes']);
  const scenes = c
    .findings()
    .breaches.flatMap((each) => scenesOf({ source: 'network', events: c.events }, each));
  expect(scenes.map(({ text }) => text)).toContain('votes for n3 in term 2');
});

it.each([true, false])(
  'takes such grants for pre-votes otherwise (a second round follows: %s)',
  (asksAgain) => {
    const c = cluster();
    for (const candidate of ['n1', 'n3']) grantWithOldTerm(c, candidate);
    if (asksAgain) elect(c, 'n3', 'n2', 2);
    expect(c.findings()).toMatchObject({ breaches: [], doubts: [{ what: 'single votes' }] });
  },
);

function findingsInFileOf(writer: string, c: Cluster) {
  const events = c.events.flatMap(({ kind, time, node, ...rest }) =>
    node === writer && kind !== 'start' && 'peer' in rest
      ? { kind, time, node, peer: rest.peer, message: rest.message }
      : [],
  );
  return checkRaft({ source: 'files', events }, undisturbed);
}

it('counts such a grant, and says that it is not checked, if only the candidate records it', () => {
  const c = network();
  grantWithOldTerm(c, 'n3');
  for (const follower of ['n1', 'n2']) c.append('n3', follower, 2, [1, 1], []);
  const { breaches, doubts } = findingsInFileOf('n3', c);
  expect(breaches).toEqual([]);
  expect(doubts.map(({ what }) => what)).toContain('single votes');
});

/** n3 asks for terms 2 and 3, and leads after one grant with term 2. */
function leadAfterEarlierTerm(c: Cluster): void {
  for (const term of [2, 3]) c.send('n3', 'n2', { term, lastLogIndex: 0, lastLogTerm: 0 });
  c.send('n2', 'n3', { term: 2, voteGranted: true });
  for (const follower of ['n1', 'n2']) c.append('n3', follower, 3, [0, 0], []);
}

it('leaves an election open if its only grant may be late, or may carry the earlier term', () => {
  const c = network();
  leadAfterEarlierTerm(c);
  const { breaches, doubts } = findingsInFileOf('n3', c);
  expect(breaches).toEqual([]);
  expect(doubts.map(({ what }) => what)).toContain('some elections');
});

it("takes that grant for a late one if another vote has carried its request's term", () => {
  const c = network();
  c.ask('n3', 'n2', 1, [0, 0]);
  c.append('n3', 'n2', 1, [0, 0], []);
  leadAfterEarlierTerm(c);
  expect(findingsInFileOf('n3', c).breaches).toMatchObject([{ rule: 'leader-without-majority' }]);
});

it('learns nothing from a vote whose request was repeated, since the first reply may be lost', () => {
  const c = network();
  c.send('n3', 'n2', { term: 1, lastLogIndex: 0, lastLogTerm: 0 });
  c.ask('n3', 'n2', 1, [0, 0]);
  c.append('n3', 'n2', 1, [0, 0], []);
  leadAfterEarlierTerm(c);
  expect(findingsInFileOf('n3', c).breaches).toEqual([]);
});

it("takes that grant for a late one if the voter's own record shows that its term was new", () => {
  const c = network();
  leadAfterEarlierTerm(c);
  expect(c.rules()).toEqual(['leader-without-majority']);
});

it('finds a second vote while a request for a later term is open', () => {
  const c = network();
  for (const term of [1, 2]) c.send('n3', 'n2', { term, lastLogIndex: 0, lastLogTerm: 0 });
  c.send('n2', 'n3', { term: 1, voteGranted: true });
  c.ask('n1', 'n2', 1, [0, 0]);
  expect(c.rules()).toEqual(['two-votes']);
});

it('lists that vote as not checked if a rival may have given the voter its term', () => {
  const c = network();
  c.send('n1', 'n2', { term: 1, lastLogIndex: 0, lastLogTerm: 0 });
  for (const term of [1, 2]) c.send('n3', 'n2', { term, lastLogIndex: 0, lastLogTerm: 0 });
  for (const candidate of ['n1', 'n3']) c.send('n2', candidate, { term: 1, voteGranted: true });
  expect(c.findings()).toMatchObject({ breaches: [], doubts: [{ what: 'some votes' }] });
});

const unread = { ballot: 2 };
const request = { term: 2, lastLogIndex: 1, lastLogTerm: 1 };
const grant = { term: 2, voteGranted: true };

it.each([
  ['request', unread, grant],
  ['request and reply', unread, unread],
])("doubts single votes without the second round's %s", (_, secondRequest, secondReply) => {
  const c = founded();
  for (const candidate of ['n1', 'n3']) c.ask(candidate, 'n2', 2, [1, 1]);
  c.send('n3', 'n2', secondRequest);
  c.send('n2', 'n3', secondReply);
  c.append('n3', 'n2', 2, [1, 1], []);
  const { breaches, doubts } = c.findings();
  expect(breaches).toEqual([]);
  expect(doubts.map(({ what }) => what)).toContain('single votes');
});

it("doubts single votes without the first round's reply", () => {
  const c = founded();
  c.ask('n1', 'n2', 2, [1, 1]);
  c.send('n3', 'n2', request);
  c.send('n2', 'n3', unread);
  elect(c, 'n3', 'n2', 2);
  const { breaches, doubts } = c.findings();
  expect(breaches).toEqual([]);
  expect(doubts.map(({ what }) => what)).toContain('single votes');
});

it('suspects a second vote amid gossip, which may be a round of pre-votes', () => {
  const c = founded();
  const gossip = (): void => {
    c.send('n3', 'n2', { load: 7 });
    c.send('n2', 'n3', { load: 9 });
  };
  gossip();
  elect(c, 'n3', 'n2', 2);
  gossip();
  c.ask('n3', 'n2', 3, [1, 1]);
  gossip();
  c.append('n3', 'n2', 3, [1, 1], []);
  c.ask('n1', 'n2', 3, [1, 1]);
  expect([c.rules(), c.suspected()]).toEqual([[], ['two-votes']]);
});

const voterSteps = {
  getUnread: (c: Cluster) => c.send('n3', 'n2', unread),
  grant: (c: Cluster) => c.send('n2', 'n3', { term: 1, voteGranted: true }),
  stateTerm: (c: Cluster) => c.append('n1', 'n2', 1, [1, 1], []),
};

it.each<[(keyof typeof voterSteps)[], boolean]>([
  [['getUnread'], false],
  [['getUnread', 'grant'], true],
  [['getUnread', 'grant', 'stateTerm'], false],
])('after %j, a vote may carry a term that its voter already had: %s', (names, expected) => {
  const c = founded();
  for (const name of names) voterSteps[name](c);
  elect(c, 'n3', 'n2', 2);
  const survey = new ElectionSurvey();
  for (const event of c.events) survey.add(event);
  expect(survey.result().mayGrantWithOldTerm).toBe(expected);
});
