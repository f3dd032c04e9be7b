// One test per rule of the paper's §6 and chapter 4 of the thesis, under the production rules. Nodes exchange messages only
// when a test delivers them.

import { describe, expect, it } from 'vitest';
import { membersOf } from '../membership.ts';
import type { Entry, Input, Message, NodeId } from '../messages.ts';
import { electionMs, type PureCluster } from '../testing/pure-cluster.fixture.ts';
import { addLearners, heartbeat, ledByA, receive } from './paper.fixture.ts';

const three = ['a', 'b', 'c'];
const members = { ids: ['a', 'b', 'c', 'd', 'e'], voters: three };

function membershipOf(cluster: PureCluster, id: NodeId): string {
  const { voters, outgoing = [], learners } = cluster.status(id).membership;
  return `${voters.join('')}/${outgoing.join('')}+${learners.join('')}`;
}

function dataOf(entries: readonly Entry[]): string {
  return entries.map(({ data }) => data || '-').join(' ');
}

describe('§6 cluster membership changes', () => {
  it('entries are sent to all servers of both memberships', () => {
    const cluster = ledByA(members);
    addLearners(cluster, 'a', ['d']);
    cluster.changeMembership('a', ['a', 'b', 'd']);
    const sentTo = cluster.inFlight.filter(({ message }) => message.kind === 'append').map(({ to }) => to);
    expect(sentTo).toEqual(['b', 'd', 'c']);
  });

  it('a server uses the latest membership in its log, committed or not', () => {
    const cluster = ledByA(members);
    cluster.isolate('a');
    cluster.changeMembership('a', three, ['d']);
    expect(cluster.status('a').commit).toBe(1);
    expect(membersOf(cluster.status('a').membership)).toContain('d');
  });

  it('a restarted server that is being removed can still be elected if no other server can', () => {
    const cluster = ledByA({ ids: ['a', 'b', 'c', 'd'], voters: three });
    addLearners(cluster, 'a', ['d']);
    cluster.changeMembership('a', ['a', 'b', 'c', 'd']);
    cluster.stabilize();
    for (let i = 0; i < 2; i += 1) heartbeat(cluster, 'a');
    cluster.now += electionMs;
    cluster.elect('d');
    heartbeat(cluster, 'd');
    cluster.crash('c');
    cluster.changeMembership('d', three);
    while (cluster.status('d').membership.outgoing !== undefined) cluster.deliver();
    cluster.take();
    expect(['a', 'b', 'd'].map((id) => membershipOf(cluster, id))).toEqual([
      'abc/abcd+',
      'abc/abcd+',
      'abc/+',
    ]);
    cluster.crash('d');
    cluster.restart('d');
    expect(cluster.status('d').commit).toBe(0);
    cluster.advance(5_000);
    expect(cluster.leaders).toHaveLength(1);
  });

  it('truncating an entry reverts its membership', () => {
    const cluster = ledByA(members);
    cluster.isolate('a');
    const ticket = cluster.changeMembership('a', three, ['d']);
    cluster.now += 1000;
    cluster.elect('b');
    cluster.propose('b', 'x');
    cluster.stabilize();
    cluster.heal();
    heartbeat(cluster, 'b');
    heartbeat(cluster, 'b');
    expect(membershipOf(cluster, 'a')).toBe('abc/+');
    expect(cluster.answers.get(ticket)?.kind).toBe('abandoned');
    expect(dataOf(cluster.log('a'))).toBe('- - x');
  });

  it('any server of either membership may lead during a joint membership', () => {
    for (const next of ['b', 'c', 'd'] as const) {
      const cluster = ledByA({ ids: ['a', 'b', 'c', 'd'], voters: three });
      addLearners(cluster, 'a', ['d']);
      cluster.changeMembership('a', ['a', 'b', 'd']);
      cluster.deliver();
      cluster.crash('a');
      cluster.take();
      cluster.now += 1000;
      cluster.timeOut(next);
      cluster.stabilize();
      // c leads only until the others have a membership without it.
      expect(cluster.status(next).counts.leaderChanges, next).toBeGreaterThan(0);
      cluster.advance(500);
      expect([membershipOf(cluster, 'b'), cluster.leaders.length], next).toEqual(['abd/+', 1]);
    }
  });

  it('a decision needs majorities of both the old and the new membership', () => {
    const cluster = ledByA(members);
    addLearners(cluster, 'a', ['d', 'e']);
    cluster.changeMembership('a', ['a', 'd', 'e']);
    cluster.deliver(({ to }) => to === 'd' || to === 'e');
    cluster.deliver(({ to }) => to === 'a');
    expect(membershipOf(cluster, 'a')).toBe('ade/abc+');
    cluster.deliver(({ to }) => to === 'b');
    cluster.deliver(({ to }) => to === 'a');
    expect(membershipOf(cluster, 'a')).toBe('ade/+');
  });

  it('any leader appends the new membership once the joint one is committed', () => {
    const cluster = ledByA(members);
    addLearners(cluster, 'a', ['d']);
    const ticket = cluster.changeMembership('a', ['b', 'c', 'd']);
    cluster.deliver();
    cluster.crash('a');
    cluster.take();
    cluster.now += 1000;
    cluster.elect('c');
    cluster.advance(300);
    expect(['b', 'c', 'd'].map((id) => membershipOf(cluster, id))).toEqual(['bcd/+', 'bcd/+', 'bcd/+']);
    expect(cluster.answers.has(ticket)).toBe(false);
  });

  it('new servers join as learners and become voters only when they have caught up', () => {
    const cluster = ledByA(members);
    const early = cluster.changeMembership('a', [...three, 'd']);
    expect(cluster.answers.get(early)).toMatchObject({ kind: 'rejected', why: 'not-caught-up' });
    addLearners(cluster, 'a', ['d']);
    expect(dataOf(cluster.applied('d'))).toBe('- -');
    const ticket = cluster.changeMembership('a', [...three, 'd']);
    cluster.advance(200);
    expect(cluster.answers.get(ticket)).toMatchObject({ kind: 'committed' });
  });

  it('a learner that has not answered or lags too far cannot become a voter', () => {
    const cluster = ledByA({ ...members, limits: { learnerLag: 2 } });
    const asked = () => {
      const ticket = cluster.changeMembership('a', [...three, 'd']);
      return cluster.answers.get(ticket);
    };
    cluster.isolate('d', 'e');
    cluster.changeMembership('a', three, ['d']);
    cluster.stabilize();
    expect(asked()).toMatchObject({ kind: 'rejected', why: 'not-caught-up' });
    cluster.heal();
    cluster.advance(200);
    cluster.isolate('d', 'e');
    for (const data of ['x', 'y', 'z']) cluster.propose('a', data);
    cluster.stabilize();
    expect(asked()).toMatchObject({ kind: 'rejected', why: 'not-caught-up' });
    cluster.heal();
    cluster.advance(200);
    expect(asked()).toBeUndefined();
    cluster.advance(200);
    expect(membershipOf(cluster, 'd')).toBe('abcd/+');
  });

  it('a change that was computed before the last one was committed is rejected', () => {
    const cluster = ledByA(members);
    const { applied: asOf } = cluster.status('a');
    cluster.changeMembership('a', three, ['d']);
    cluster.deliver();
    const inputs = cluster
      .take(({ to }) => to === 'a')
      .map(({ from, message }): Input => ({ kind: 'receive', from, message }));
    const ticket = cluster.newTicket();
    const late: Input = {
      kind: 'change-membership',
      ticket,
      voters: three,
      learners: ['e'],
      addresses: {},
      asOf,
    };
    cluster.step('a', [...inputs, late]);
    expect(cluster.status('a').commit).toBe(asOf + 1);
    expect(cluster.answers.get(ticket)).toMatchObject({ kind: 'rejected', why: 'change-pending' });
    expect(membershipOf(cluster, 'a')).toBe('abc/+d');
  });

  it('a learner does not count for commits', () => {
    const cluster = ledByA(members);
    addLearners(cluster, 'a', ['d', 'e']);
    cluster.isolate('b', 'c');
    const ticket = cluster.propose('a', 'x');
    cluster.stabilize();
    expect(cluster.log('d').at(-1)?.data).toBe('x');
    expect(cluster.answers.has(ticket)).toBe(false);
  });

  it('a learner grants its vote, because it may already be a voter without knowing it', () => {
    const cluster = ledByA(members);
    addLearners(cluster, 'a', ['d']);
    cluster.now += 1000;
    const { lastIndex, term } = cluster.status('d');
    const request: Message = { kind: 'request-vote', term: term + 1, lastIndex, lastTerm: term };
    expect(receive(cluster, 'd', 'b', request)).toEqual([{ kind: 'vote', term: term + 1, granted: true }]);
  });

  it('messages from servers outside the own membership are accepted', () => {
    const cluster = ledByA(members);
    cluster.changeMembership('a', three, ['d']);
    cluster.stabilize();
    expect(cluster.status('d')).toMatchObject({ leader: 'a', term: 1 });
  });

  it('a removed leader stays the leader until the new membership is committed, and does not count itself', () => {
    const cluster = ledByA();
    const ticket = cluster.changeMembership('a', ['b', 'c']);
    cluster.deliver();
    cluster.deliver();
    expect([membershipOf(cluster, 'a'), cluster.status('a').role]).toEqual(['bc/+', 'leader']);
    cluster.deliver(({ to }) => to === 'b');
    cluster.deliver(({ to }) => to === 'a');
    expect(cluster.status('a').role).toBe('leader');
    cluster.stabilize();
    expect(cluster.status('a').role).toBe('follower');
    expect(cluster.answers.get(ticket)).toMatchObject({ kind: 'committed' });
  });

  it('removed servers do not disrupt the cluster: followers with a leader ignore their vote requests', () => {
    const cluster = ledByA();
    cluster.changeMembership('a', ['a', 'b']);
    cluster.advance(100);
    const { term } = cluster.status('a');
    cluster.advance(20 * electionMs);
    expect(cluster.status('a')).toMatchObject({ role: 'leader', term });
    expect(
      receive(cluster, 'b', 'c', { kind: 'request-vote', term: 99, lastIndex: 99, lastTerm: 98 }),
    ).toEqual([]);
    expect(cluster.status('b').term).toBe(term);
  });

  it.each([
    { name: 'no voters', voters: [], learners: three },
    { name: 'one votes twice', voters: ['a', 'a', 'b'], learners: [] },
    { name: 'one votes and learns', voters: three, learners: ['c'] },
  ])('a membership in which $name is rejected', ({ voters, learners }) => {
    const cluster = ledByA();
    const ticket = cluster.changeMembership('a', voters, learners);
    expect(cluster.answers.get(ticket)).toMatchObject({ kind: 'rejected', why: 'bad-membership' });
  });

  it('a snapshot keeps the membership whose entry it covers', () => {
    const cluster = ledByA({ ...members, limits: { keepEntries: 0 } });
    addLearners(cluster, 'a', ['d']);
    cluster.compact('b');
    expect(cluster.log('b')).toEqual([{ index: 2, term: 1, data: '', membership: expect.anything() }]);
    cluster.crash('b');
    cluster.restart('b');
    expect(membershipOf(cluster, 'b')).toBe('abc/+d');
  });
});
