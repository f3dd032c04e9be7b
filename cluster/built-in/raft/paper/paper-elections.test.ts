// One test per rule of the paper, named after figure 2 and its sections. Nodes exchange messages only when a test delivers
// them.

import { describe, expect, it } from 'vitest';
import type { Message } from '../messages.ts';
import { electionMs, heartbeatMs } from '../testing/pure-cluster.fixture.ts';
import {
  append,
  bareCluster,
  bareRules,
  entry,
  five,
  heartbeat,
  ledByA,
  receive,
  requestVote,
  three,
} from './paper.fixture.ts';

describe('§5.1 terms', () => {
  it('a node always starts as a follower', () => {
    const cluster = ledByA({ rules: bareRules });
    cluster.crash('a');
    cluster.restart('a');
    expect(cluster.status('a')).toMatchObject({ role: 'follower', leader: null, term: 1 });
  });

  it('a node adopts a later term', () => {
    const cluster = bareCluster(three);
    receive(cluster, 'b', 'a', append({ term: 7 }));
    expect(cluster.status('b').term).toBe(7);
  });

  it.each<Message>([
    requestVote(5),
    { kind: 'vote', term: 5, granted: false },
    append({ term: 5 }),
    { kind: 'appended', term: 5, round: 1, match: 0 },
    { kind: 'refused', term: 5, round: 0, prevIndex: 0, firstIndex: 1 },
  ])('a leader that receives a later term in $kind becomes a follower at once', (message) => {
    const cluster = ledByA({ rules: bareRules });
    receive(cluster, 'a', 'b', message);
    expect(cluster.status('a')).toMatchObject({ role: 'follower', term: 5 });
  });

  it('a leader that steps down waits a full election timeout before it starts an election', () => {
    const cluster = ledByA({ rules: bareRules });
    receive(cluster, 'a', 'b', { kind: 'vote', term: 5, granted: false });
    expect(cluster.deadline('a') - cluster.now).toBeGreaterThanOrEqual(electionMs);
  });

  it('a candidate that receives a later term becomes a follower at once', () => {
    const cluster = bareCluster(three);
    cluster.timeOut('a');
    receive(cluster, 'a', 'b', { kind: 'vote', term: 5, granted: false });
    expect(cluster.status('a')).toMatchObject({ role: 'follower', term: 5, leader: null });
  });

  it('a request of an earlier term is rejected with the current term', () => {
    const cluster = bareCluster(three, { term: 5 });
    expect(receive(cluster, 'b', 'a', requestVote(4, 9, 4))).toEqual([
      { kind: 'vote', term: 5, granted: false },
    ]);
    expect(receive(cluster, 'b', 'a', append({ term: 4, entries: [entry(1, 4)] }))).toMatchObject([
      { kind: 'refused', term: 5 },
    ]);
    expect(cluster.log('b')).toEqual([]);
  });

  it('a message of an earlier term does not restart the election timeout', () => {
    const cluster = bareCluster(three, { term: 5 });
    const deadline = cluster.deadline('b');
    cluster.now = deadline - 1;
    receive(cluster, 'b', 'a', append({ term: 4 }));
    expect(cluster.deadline('b')).toBe(deadline);
  });

  it('term and vote are persisted before the answer is sent (figure 2)', () => {
    const cluster = bareCluster(three);
    const effects = cluster.step('b', [{ kind: 'receive', from: 'a', message: requestVote(3) }]);
    expect(effects.send[0]?.message).toEqual({ kind: 'vote', term: 3, granted: true });
    expect(effects.persist?.hardState).toEqual({ term: 3, votedFor: 'a' });
  });

  it('a node ignores messages from itself', () => {
    const cluster = bareCluster(three);
    expect(receive(cluster, 'b', 'b', requestVote(9))).toEqual([]);
    expect(cluster.status('b').term).toBe(0);
  });
});

describe('§5.2 leader election', () => {
  it('a follower without messages for an election timeout starts an election in the next term', () => {
    const cluster = bareCluster(three);
    const { send, persist } = cluster.timeOut('a');
    expect(cluster.status('a')).toMatchObject({ role: 'candidate', term: 1, leader: null });
    expect(persist?.hardState).toEqual({ term: 1, votedFor: 'a' });
    expect(send).toEqual(
      ['b', 'c'].map((to) => ({ from: 'a', to, message: requestVote(1), barrier: 'persisted' })),
    );
  });

  it('a tick before the deadline has no effect', () => {
    const cluster = bareCluster(three);
    cluster.now = cluster.deadline('a') - 0.001;
    expect(cluster.step('a', [{ kind: 'tick' }])).toEqual({ send: [], apply: [], answers: [] });
  });

  it('a follower remains one while it receives messages from a leader', () => {
    const cluster = ledByA({ rules: bareRules });
    for (let beats = 0; beats < 50; beats += 1) {
      heartbeat(cluster, 'a');
      for (const id of ['b', 'c']) cluster.step(id, [{ kind: 'tick' }]);
    }
    expect(cluster.now).toBeGreaterThan(10 * electionMs);
    expect(three.map((id) => cluster.status(id).term)).toEqual([1, 1, 1]);
  });

  it('a candidate wins only with the votes of a majority of the whole cluster in its term', () => {
    const cluster = bareCluster(five);
    cluster.timeOut('a');
    cluster.deliver(({ to }) => to === 'b' || to === 'c');
    cluster.deliver(({ from }) => from === 'b');
    expect(cluster.status('a').role).toBe('candidate');
    cluster.deliver(({ from }) => from === 'c');
    expect(cluster.status('a')).toMatchObject({ role: 'leader', leader: 'a', term: 1 });
  });

  it('a duplicate vote counts once', () => {
    const cluster = bareCluster(five);
    cluster.timeOut('a');
    for (let copy = 0; copy < 5; copy += 1) {
      receive(cluster, 'a', 'b', { kind: 'vote', term: 1, granted: true });
    }
    expect(cluster.status('a').role).toBe('candidate');
  });

  it('a vote of an earlier term does not count', () => {
    const cluster = bareCluster(three);
    cluster.timeOut('a');
    cluster.timeOut('a');
    receive(cluster, 'a', 'b', { kind: 'vote', term: 1, granted: true });
    expect(cluster.status('a')).toMatchObject({ role: 'candidate', term: 2 });
  });

  it('a node votes for the first candidate that asks in each term', () => {
    const cluster = bareCluster(three);
    expect(receive(cluster, 'c', 'a', requestVote(1))).toEqual([{ kind: 'vote', term: 1, granted: true }]);
    expect(receive(cluster, 'c', 'b', requestVote(1))).toEqual([{ kind: 'vote', term: 1, granted: false }]);
  });

  it('a node repeats its vote for the same candidate, even after a crash', () => {
    const cluster = bareCluster(three);
    receive(cluster, 'c', 'a', requestVote(1));
    cluster.crash('c');
    cluster.restart('c');
    expect(receive(cluster, 'c', 'b', requestVote(1))).toEqual([{ kind: 'vote', term: 1, granted: false }]);
    expect(receive(cluster, 'c', 'a', requestVote(1))).toEqual([{ kind: 'vote', term: 1, granted: true }]);
  });

  it('a vote lasts until the term ends', () => {
    const cluster = bareCluster(three);
    receive(cluster, 'c', 'a', requestVote(1));
    receive(cluster, 'c', 'a', append({ term: 1 }));
    expect(receive(cluster, 'c', 'b', requestVote(1))).toMatchObject([{ granted: false }]);
    expect(receive(cluster, 'c', 'b', requestVote(2))).toMatchObject([{ granted: true }]);
  });

  it('the winner sends heartbeats to all others at once', () => {
    const cluster = bareCluster(three);
    cluster.timeOut('a');
    cluster.deliver();
    cluster.deliver(({ from }) => from === 'b');
    expect(cluster.inFlight.filter(({ message }) => message.kind === 'append').map(({ to }) => to)).toEqual([
      'b',
      'c',
    ]);
  });

  it('a candidate follows a leader of its term', () => {
    const cluster = bareCluster(three);
    cluster.timeOut('b');
    receive(cluster, 'b', 'a', append({ term: 1 }));
    expect(cluster.status('b')).toMatchObject({ role: 'follower', leader: 'a', term: 1 });
  });

  it('a candidate ignores a leader of an earlier term', () => {
    const cluster = bareCluster(three, { term: 3 });
    cluster.timeOut('b');
    receive(cluster, 'b', 'a', append({ term: 3 }));
    expect(cluster.status('b')).toMatchObject({ role: 'candidate', term: 4 });
  });

  it('after a split vote the candidates time out and try again in a later term', () => {
    const cluster = bareCluster(['a', 'b']);
    cluster.timeOut('a');
    cluster.timeOut('b');
    cluster.stabilize();
    expect(['a', 'b'].map((id) => cluster.status(id).role)).toEqual(['candidate', 'candidate']);
    cluster.elect('b');
    expect(cluster.status('b').term).toBe(2);
  });

  it('each election timeout is random, between electionMs and twice that', () => {
    const cluster = bareCluster(three);
    const timeouts = Array.from({ length: 200 }, () => {
      cluster.timeOut('a');
      return cluster.deadline('a') - cluster.now;
    });
    expect(Math.min(...timeouts)).toBeGreaterThanOrEqual(electionMs);
    expect(Math.max(...timeouts)).toBeLessThan(2 * electionMs);
    expect(new Set(timeouts).size).toBeGreaterThan(190);
  });

  it('granting a vote restarts the election timeout, refusing one does not', () => {
    const cluster = bareCluster(three, { logs: { b: [1, 1] } });
    cluster.now = cluster.deadline('b') - 1;
    const deadline = cluster.deadline('b');
    receive(cluster, 'b', 'a', requestVote(4, 1, 1));
    expect(cluster.deadline('b')).toBe(deadline);
    receive(cluster, 'b', 'c', requestVote(4, 2, 1));
    expect(cluster.deadline('b')).toBeGreaterThanOrEqual(cluster.now + electionMs);
  });

  it('a leader sends regular heartbeats to all others', () => {
    const cluster = ledByA({ rules: bareRules });
    for (let beats = 0; beats < 3; beats += 1) {
      const began = cluster.now;
      const { send } = cluster.timeOut('a');
      expect(cluster.now - began).toBeLessThanOrEqual(heartbeatMs);
      expect(send.map(({ to, message }) => [to, message.kind])).toEqual([
        ['b', 'append'],
        ['c', 'append'],
      ]);
    }
  });

  it('a second leader in one term violates an assertion', () => {
    const cluster = ledByA({ rules: bareRules });
    expect(() => receive(cluster, 'b', 'c', append({ term: 1 }))).toThrow(
      'broken: a term has one leader (term 1, known "a", sender "c")',
    );
  });

  it('a cluster of one elects itself', () => {
    const cluster = bareCluster(['a']);
    cluster.timeOut('a');
    expect(cluster.status('a')).toMatchObject({ role: 'leader', commit: 1 });
  });
});
