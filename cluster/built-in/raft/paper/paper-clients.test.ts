// One test per rule of the paper, named after figure 2 and its sections. Nodes exchange messages only when a test delivers
// them.

import { describe, expect, it } from 'vitest';
import { bareCluster, bareRules, five, heartbeat, ledByA, receive, three } from './paper.fixture.ts';

describe('§8 clients', () => {
  it('a follower rejects a proposal, names the leader, and does not append it', () => {
    const cluster = ledByA({ rules: bareRules });
    const ticket = cluster.propose('b', 'x');
    expect(cluster.answers.get(ticket)).toEqual({
      kind: 'rejected',
      ticket,
      leader: 'a',
      why: 'not-leader',
    });
    expect(cluster.inFlight).toEqual([]);
    expect(cluster.log('b')).toHaveLength(1);
  });

  it('a node without a known leader rejects reads', () => {
    const cluster = bareCluster(three);
    const ticket = cluster.read('b');
    expect(cluster.answers.get(ticket)).toEqual({
      kind: 'rejected',
      ticket,
      leader: null,
      why: 'no-leader',
    });
  });

  it('pending proposals of a leader that steps down are abandoned, because they may still be committed', () => {
    const cluster = ledByA({ rules: bareRules });
    const ticket = cluster.propose('a', 'x');
    cluster.deliver(({ to }) => to === 'b');
    cluster.isolate('a');
    cluster.elect('b');
    cluster.heal();
    heartbeat(cluster, 'b');
    expect(cluster.answers.get(ticket)).toEqual({ kind: 'abandoned', ticket });
    expect(cluster.applied('b').map(({ data }) => data)).toContain('x');
  });

  it('a leader starts its term with an empty entry, which commits entries of earlier leaders', () => {
    const cluster = bareCluster(three, { logs: { a: [1, 1], b: [1, 1], c: [1, 1] } });
    cluster.elect('b');
    expect(cluster.log('b').at(-1)).toEqual({ index: 3, term: 2, data: '' });
    expect(cluster.status('b').commit).toBe(3);
  });

  it('a read waits until the leader has committed an entry of its own term', () => {
    const cluster = bareCluster(three, { logs: { a: [1, 1], b: [1, 1], c: [1, 1] } });
    cluster.timeOut('a');
    cluster.deliver();
    cluster.deliver();
    expect(cluster.status('a').role).toBe('leader');
    const ticket = cluster.read('a');
    expect(cluster.answers.has(ticket)).toBe(false);
    cluster.stabilize();
    expect(cluster.answers.get(ticket)).toEqual({ kind: 'readable', ticket, index: 3 });
  });

  it('a read is answered once a majority has answered a round that started after it', () => {
    const cluster = ledByA({ ids: five, rules: bareRules });
    const ticket = cluster.read('a');
    cluster.deliver();
    cluster.deliver(({ from }) => from === 'b');
    expect(cluster.answers.has(ticket)).toBe(false);
    cluster.deliver(({ from }) => from === 'c');
    expect(cluster.answers.get(ticket)).toEqual({ kind: 'readable', ticket, index: 1 });
  });

  it('answers to a round that started before the read do not confirm it', () => {
    const cluster = ledByA({ rules: bareRules });
    cluster.timeOut('a');
    cluster.deliver();
    const ticket = cluster.read('a');
    expect(cluster.deliver().map(({ message }) => message.kind)).toEqual(['appended', 'appended']);
    expect(cluster.answers.has(ticket)).toBe(false);
    cluster.stabilize();
    expect(cluster.answers.has(ticket)).toBe(true);
  });

  it('a refusal in the current term confirms a round too, because its sender follows this leader', () => {
    const cluster = bareCluster(three, { logs: { a: [1, 1], b: [1, 1], c: [] } });
    cluster.elect('a');
    cluster.isolate('b');
    const ticket = cluster.read('a');
    cluster.deliver();
    const rounds = cluster
      .take(({ to }) => to === 'a')
      .flatMap(({ message }) => (message.kind === 'appended' ? [message.round] : []));
    expect(rounds).toHaveLength(1);
    receive(cluster, 'a', 'c', {
      kind: 'refused',
      term: 2,
      round: rounds[0] ?? 0,
      prevIndex: 2,
      firstIndex: 1,
    });
    expect(cluster.answers.get(ticket)).toMatchObject({ kind: 'readable' });
  });

  it('a refusal of a request from an earlier term confirms no round, even if it names the current term', () => {
    const cluster = ledByA({ rules: bareRules });
    heartbeat(cluster, 'a');
    cluster.timeOut('a');
    const late = cluster.take(({ to }) => to === 'b');
    cluster.take();
    cluster.crash('a');
    cluster.restart('a');
    cluster.elect('a');
    cluster.isolate('c');
    const ticket = cluster.read('a');
    cluster.take();
    cluster.inFlight.push(...late);
    expect(cluster.stabilize().map(({ message }) => message)).toMatchObject([
      { kind: 'append', term: 1 },
      { kind: 'refused', term: 2, round: 0 },
    ]);
    expect(cluster.answers.has(ticket)).toBe(false);
  });

  it('reads that arrive during a round share the next one', () => {
    const cluster = ledByA({ rules: bareRules });
    const tickets = Array.from({ length: 10 }, () => cluster.read('a'));
    const appends = cluster.stabilize().filter(({ message }) => message.kind === 'append');
    expect(appends).toHaveLength(4);
    expect(tickets.map((ticket) => cluster.answers.get(ticket)?.kind)).toEqual(tickets.map(() => 'readable'));
  });

  it('a leader without a majority answers no reads and rejects them when it steps down', () => {
    const cluster = ledByA({ rules: bareRules });
    cluster.isolate('a');
    const ticket = cluster.read('a');
    for (let beats = 0; beats < 20; beats += 1) heartbeat(cluster, 'a');
    expect(cluster.answers.has(ticket)).toBe(false);
    cluster.elect('b');
    cluster.heal();
    heartbeat(cluster, 'b');
    expect(cluster.answers.get(ticket)).toMatchObject({ kind: 'rejected' });
  });

  it('the next heartbeat replaces a lost round', () => {
    const cluster = ledByA({ rules: bareRules });
    const ticket = cluster.read('a');
    cluster.take();
    heartbeat(cluster, 'a');
    expect(cluster.answers.get(ticket)).toMatchObject({ kind: 'readable' });
  });

  it('a cluster of one answers a proposal once it is persisted', () => {
    const cluster = bareCluster(['a']);
    cluster.timeOut('a');
    const ticket = cluster.newTicket();
    const effects = cluster.step('a', [{ kind: 'propose', ticket, data: 'x' }]);
    expect(effects).toEqual({
      persist: { append: [{ index: 2, term: 1, data: 'x' }] },
      whenPersisted: { kind: 'persisted', index: 2, term: 1 },
      send: [],
      apply: [],
      answers: [],
    });
    expect(cluster.answers.get(ticket)).toEqual({ kind: 'committed', ticket, index: 2 });
    expect(cluster.step('a', [{ kind: 'read', ticket: cluster.newTicket() }]).answers).toMatchObject([
      { kind: 'readable', index: 2 },
    ]);
  });

  it('an empty proposal violates an assertion', () => {
    const cluster = ledByA({ rules: bareRules });
    expect(() => cluster.propose('a', '')).toThrow('broken: an empty entry is a no-op and not for clients');
  });
});

describe('the status of a node', () => {
  it('has the time since the last message from each other node', () => {
    const cluster = ledByA({ rules: bareRules });
    const heard = cluster.now;
    cluster.isolate('c');
    cluster.now += 30;
    receive(cluster, 'a', 'b', { kind: 'appended', term: 1, round: 1, match: 1 });
    cluster.now += 5;
    expect(cluster.status('a').lastContactMs).toEqual({ b: 5, c: cluster.now - heard });
    expect(bareCluster(three).status('a').lastContactMs).toEqual({ b: null, c: null });
  });
});
