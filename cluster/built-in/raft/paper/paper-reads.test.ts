// One test per rule of the paper's §8 and of the thesis' §6.4, and for proposals at a leader, under the production rules.
// Nodes exchange messages only when a test delivers them.

import { describe, expect, it } from 'vitest';
import { electionMs, heartbeatMs, PureCluster } from '../testing/pure-cluster.fixture.ts';
import { addLearners, heartbeat, ledByA, receive } from './paper.fixture.ts';

const three = ['a', 'b', 'c'];

describe('§8 and thesis §6.4 reads', () => {
  it('a follower requests a read index from its leader and answers once it has applied it', () => {
    const cluster = ledByA();
    cluster.propose('a', 'x');
    cluster.stabilize();
    const ticket = cluster.read('b');
    cluster.stabilize();
    expect(cluster.answers.get(ticket)).toEqual({ kind: 'readable', ticket, index: 2 });
  });

  it('the leader confirms the read index with a round that started after the request', () => {
    const cluster = ledByA();
    cluster.timeOut('a');
    cluster.deliver();
    const ticket = cluster.read('b');
    cluster.deliver(({ message }) => message.kind === 'ask-read');
    cluster.deliver(({ message }) => message.kind === 'appended');
    expect(cluster.inFlight.some(({ message }) => message.kind === 'read-at')).toBe(false);
    cluster.stabilize();
    expect(cluster.answers.get(ticket)).toMatchObject({ kind: 'readable' });
  });

  it('an index from a leader of an older term is never used', () => {
    const cluster = ledByA();
    const ticket = cluster.read('b');
    cluster.deliver(({ to }) => to === 'a');
    cluster.deliver();
    cluster.deliver(({ to }) => to === 'a');
    const late = cluster.take(({ message }) => message.kind === 'read-at');
    expect(late).toHaveLength(1);
    cluster.crash('a');
    cluster.now += 1000;
    cluster.elect('c');
    heartbeat(cluster, 'c');
    expect(cluster.answers.get(ticket)).toMatchObject({ kind: 'rejected' });
    const next = cluster.read('b');
    for (const { message } of late) receive(cluster, 'b', 'a', message);
    expect(cluster.answers.has(next)).toBe(false);
  });

  it('a lost request or answer is repeated with a new id after some heartbeats', () => {
    const cluster = ledByA();
    const ticket = cluster.read('b');
    cluster.take();
    cluster.advance(4 * heartbeatMs);
    expect(cluster.answers.get(ticket)).toMatchObject({ kind: 'readable' });
  });

  it('after a crash, a late answer does not match a new request', () => {
    const cluster = ledByA();
    cluster.read('b');
    cluster.deliver(({ to }) => to === 'a');
    cluster.deliver();
    cluster.deliver(({ to }) => to === 'a');
    const late = cluster.take(({ message }) => message.kind === 'read-at');
    cluster.crash('b');
    cluster.restart('b');
    heartbeat(cluster, 'a');
    cluster.propose('a', 'x');
    cluster.stabilize();
    const ticket = cluster.read('b');
    cluster.inFlight = [...late, ...cluster.inFlight];
    cluster.deliver(({ message }) => message.kind === 'read-at');
    expect(cluster.answers.has(ticket)).toBe(false);
    cluster.stabilize();
    expect(cluster.answers.get(ticket)).toMatchObject({ index: 2 });
  });

  it('lease reads are disabled by default', () => {
    const cluster = ledByA();
    expect(cluster.answers.has(cluster.read('a', 'lease'))).toBe(false);
  });

  it('a lease lasts for an election timeout divided by the drift bound, from the start of a confirmed round', () => {
    const cluster = ledByA({ leaseDriftBound: 2 });
    const began = cluster.now;
    cluster.now = began + electionMs / 2 - 1;
    expect(cluster.answers.has(cluster.read('a', 'lease'))).toBe(true);
    cluster.now = began + electionMs / 2;
    expect(cluster.answers.has(cluster.read('a', 'lease'))).toBe(false);
  });

  it('a very late tick ends the lease until a new round is confirmed', () => {
    const cluster = ledByA({ leaseDriftBound: 1 });
    cluster.now = cluster.deadline('a') + heartbeatMs + 1;
    cluster.step('a', [{ kind: 'tick' }]);
    expect(cluster.answers.has(cluster.read('a', 'lease'))).toBe(false);
    cluster.stabilize();
    expect(cluster.answers.has(cluster.read('a', 'lease'))).toBe(true);
  });

  it('a leader that has sent timeout-now has no lease for the rest of its term', () => {
    const cluster = ledByA({ leaseDriftBound: 1 });
    cluster.cutOneWay('a', 'c');
    cluster.transfer('a', 'c');
    cluster.advance(300);
    heartbeat(cluster, 'a');
    expect(cluster.status('a').role).toBe('leader');
    expect(cluster.answers.has(cluster.read('a', 'lease'))).toBe(false);
  });

  it('the number of pending reads is limited', () => {
    const cluster = ledByA({ limits: { pendingReads: 2 } });
    const kinds = ['a', 'a', 'a', 'b', 'b', 'b', 'b'].map((id) => {
      const answer = cluster.answers.get(cluster.read(id));
      return answer?.kind === 'rejected' ? answer.why : 'waits';
    });
    // The first read of b has already been sent to its leader.
    expect(kinds).toEqual(['waits', 'waits', 'overloaded', 'waits', 'waits', 'waits', 'overloaded']);
  });
});

describe('proposals and appends of a leader', () => {
  it('proposals are rejected definitely while too much data is uncommitted, but one is always accepted', () => {
    const cluster = ledByA({ limits: { uncommittedLength: 10 } });
    cluster.isolate('a');
    const answers = ['x'.repeat(50), 'y', 'z'].map((data) => cluster.answers.get(cluster.propose('a', data)));
    expect(answers).toMatchObject([undefined, { why: 'overloaded' }, { why: 'overloaded' }]);
    expect(cluster.status('a').counts.proposalsDropped).toBe(2);
    cluster.heal();
    heartbeat(cluster, 'a');
    heartbeat(cluster, 'a');
    const later = cluster.propose('a', 'y');
    cluster.stabilize();
    expect(cluster.answers.get(later)?.kind).toBe('committed');
  });

  it('appends are sent before they are persisted, unlike votes and answers', () => {
    const cluster = new PureCluster({ ids: three });
    const barriers: string[] = [];
    cluster.timeOut('a');
    while (cluster.inFlight.length > 0) {
      for (const { message, barrier } of cluster.inFlight) barriers.push(`${message.kind} ${barrier}`);
      cluster.deliver();
    }
    expect([...new Set(barriers)].sort()).toEqual([
      'append none',
      'appended persisted',
      'pre-vote none',
      'pre-voted persisted',
      'request-vote persisted',
      'vote persisted',
    ]);
  });

  it('messages of the step that starts a term wait for the disk, so that a crash cannot repeat the term', () => {
    const cluster = new PureCluster({ ids: ['a', 'b'], voters: ['a'] });
    cluster.timeOut('a');
    addLearners(cluster, 'a', ['b']);
    cluster.crash('a');
    cluster.restart('a');
    const { persist, send } = cluster.timeOut('a');
    expect(persist?.hardState).toEqual({ term: 2, votedFor: 'a' });
    expect(send.map(({ message, barrier }) => [message.kind, barrier])).toContainEqual([
      'append',
      'persisted',
    ]);
    expect(send.every(({ barrier }) => barrier === 'persisted')).toBe(true);
  });
});
