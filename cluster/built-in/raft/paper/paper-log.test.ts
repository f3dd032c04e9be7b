// One test per rule of the paper, named after figure 2 and its sections. Nodes exchange messages only when a test delivers
// them.

import { describe, expect, it } from 'vitest';
import {
  append,
  bareCluster,
  bareRules,
  entry,
  five,
  heartbeat,
  ledByA,
  receive,
  three,
} from './paper.fixture.ts';

describe('§5.3 log replication', () => {
  it('the leader appends a command to its log and sends it to all others at once', () => {
    const cluster = ledByA({ rules: bareRules });
    cluster.propose('a', 'x');
    expect(cluster.log('a').at(-1)).toEqual({ index: 2, term: 1, data: 'x' });
    expect(cluster.inFlight.map(({ to, message }) => [to, message])).toEqual(
      ['b', 'c'].map((to) => [to, expect.objectContaining({ entries: [{ index: 2, term: 1, data: 'x' }] })]),
    );
  });

  it('once a majority has the entry, the leader commits, applies and answers it', () => {
    const cluster = ledByA({ ids: five, rules: bareRules });
    const ticket = cluster.propose('a', 'x');
    cluster.deliver();
    cluster.deliver(({ from }) => from === 'b');
    expect([cluster.status('a').commit, cluster.answers.has(ticket)]).toEqual([1, false]);
    cluster.deliver(({ from }) => from === 'c');
    expect(cluster.applied('a').at(-1)).toEqual({ index: 2, term: 1, data: 'x' });
    expect(cluster.answers.get(ticket)).toEqual({ kind: 'committed', ticket, index: 2 });
  });

  it('committing an entry commits all before it', () => {
    const cluster = bareCluster(three, { logs: { a: [1, 2, 2], b: [1, 2, 2], c: [1] } });
    cluster.elect('a');
    expect(cluster.applied('a').map(({ term }) => term)).toEqual([1, 2, 2, 3]);
  });

  it('followers learn the commit index from later appends and apply entries in order', () => {
    const cluster = ledByA({ rules: bareRules });
    for (const data of ['x', 'y', 'z']) cluster.propose('a', data);
    cluster.stabilize();
    heartbeat(cluster, 'a');
    for (const id of three) expect(cluster.applied(id).map(({ data }) => data)).toEqual(['', 'x', 'y', 'z']);
  });

  it('a leader resends missing entries to a follower indefinitely, even after it has answered the client', () => {
    const cluster = ledByA({ rules: bareRules });
    cluster.isolate('c');
    const ticket = cluster.propose('a', 'x');
    for (let beats = 0; beats < 30; beats += 1) heartbeat(cluster, 'a');
    expect(cluster.answers.get(ticket)).toMatchObject({ kind: 'committed' });
    cluster.heal();
    heartbeat(cluster, 'a');
    heartbeat(cluster, 'a');
    expect(cluster.applied('c').map(({ data }) => data)).toEqual(['', 'x']);
  });

  it('a lost append is resent at the next heartbeat', () => {
    const cluster = ledByA({ rules: bareRules });
    cluster.propose('a', 'x');
    cluster.take();
    cluster.propose('a', 'y');
    cluster.take();
    heartbeat(cluster, 'a');
    expect(three.map((id) => cluster.log(id).length)).toEqual([3, 3, 3]);
  });

  it('a follower refuses an append if it lacks the previous entry', () => {
    const cluster = bareCluster(three, { logs: { b: [1, 1] } });
    const refused = (prevIndex: number, prevTerm: number) =>
      receive(
        cluster,
        'b',
        'a',
        append({ term: 3, prevIndex, prevTerm, entries: [entry(prevIndex + 1, 3)] }),
      );
    expect(refused(3, 1)).toMatchObject([{ kind: 'refused', prevIndex: 3, firstIndex: 3 }]);
    expect(refused(2, 2)).toMatchObject([{ kind: 'refused', prevIndex: 2, conflictTerm: 1, firstIndex: 1 }]);
    expect(cluster.terms('b')).toEqual([1, 1]);
    expect(refused(2, 1)).toMatchObject([{ kind: 'appended', match: 3 }]);
    expect(cluster.terms('b')).toEqual([1, 1, 3]);
  });

  it('a conflicting entry is removed with all entries after it', () => {
    const cluster = bareCluster(three, { logs: { b: [1, 1, 2, 2, 2] } });
    receive(cluster, 'b', 'a', append({ term: 4, prevIndex: 2, prevTerm: 1, entries: [entry(3, 4)] }));
    expect(cluster.terms('b')).toEqual([1, 1, 4]);
  });

  it('a late, shorter append removes nothing', () => {
    const cluster = bareCluster(three);
    receive(cluster, 'b', 'a', append({ entries: [entry(1, 1), entry(2, 1), entry(3, 1)] }));
    expect(receive(cluster, 'b', 'a', append({ entries: [entry(1, 1)] }))).toMatchObject([
      { kind: 'appended', match: 1 },
    ]);
    expect(cluster.terms('b')).toEqual([1, 1, 1]);
  });

  it('removing a committed entry violates an assertion', () => {
    const cluster = bareCluster(three);
    receive(cluster, 'b', 'a', append({ entries: [entry(1, 1), entry(2, 1)], commit: 2 }));
    expect(() =>
      receive(cluster, 'b', 'c', append({ term: 2, prevIndex: 1, prevTerm: 1, entries: [entry(2, 2)] })),
    ).toThrow(
      'broken: a committed entry is never overwritten (truncateFrom 2, commit 2, termFound 1, termSent 2)',
    );
  });

  it('a follower commits only up to the end of the message', () => {
    const cluster = bareCluster(three, { logs: { b: [1, 2, 2] } });
    receive(cluster, 'b', 'a', append({ term: 3, prevIndex: 1, prevTerm: 1, commit: 3 }));
    expect(cluster.status('b').commit).toBe(1);
  });

  it("a late commit index does not decrease the follower's", () => {
    const cluster = bareCluster(three);
    receive(cluster, 'b', 'a', append({ entries: [entry(1, 1), entry(2, 1)], commit: 2 }));
    receive(cluster, 'b', 'a', append({ prevIndex: 2, prevTerm: 1, commit: 1 }));
    expect(cluster.status('b').commit).toBe(2);
  });

  // Figure 7: a leader of term 8 has just been elected, and (a) to (f) are possible logs of its followers.
  const leaderLog = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];
  it.each([
    { name: 'a', log: [1, 1, 1, 4, 4, 5, 5, 6, 6] },
    { name: 'b', log: [1, 1, 1, 4] },
    { name: 'c', log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6] },
    { name: 'd', log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7] },
    { name: 'e', log: [1, 1, 1, 4, 4, 4, 4] },
    { name: 'f', log: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3] },
  ])('figure 7: the follower ($name) adopts the log of the leader', ({ log }) => {
    const cluster = bareCluster(three, { term: 7, logs: { a: leaderLog, b: log, c: leaderLog } });
    cluster.timeOut('a');
    cluster.deliver(({ to }) => to === 'c');
    cluster.deliver(({ from }) => from === 'c');
    cluster.stabilize();
    heartbeat(cluster, 'a');
    expect(cluster.terms('b')).toEqual([...leaderLog, 8]);
    expect(cluster.applied('b')).toEqual(cluster.log('a'));
  });

  it('one refusal skips a whole term of any length', () => {
    const tail = (term: number) => Array.from({ length: 50 }, () => term);
    const shared = [1, 1];
    const logs = {
      a: [...shared, ...tail(4), ...tail(6), ...tail(8)],
      b: [...shared, ...tail(2), ...tail(3), ...tail(5), ...tail(7)],
      c: [...shared, ...tail(4), ...tail(6), ...tail(8)],
    };
    const cluster = bareCluster(three, { logs, term: 8 });
    cluster.timeOut('a');
    const refusals = cluster.stabilize().filter(({ message }) => message.kind === 'refused');
    expect(cluster.terms('b')).toEqual(cluster.terms('a'));
    // The terms of the follower's tail are 2, 3, 5 and 7.
    expect(refusals.length).toBeLessThanOrEqual(4);
    expect(refusals.length).toBeGreaterThan(0);
  });

  it('a leader never removes or changes entries of its own log', () => {
    const cluster = bareCluster(three, { logs: { a: [1, 2], b: [1, 1, 1], c: [1, 1] } });
    cluster.elect('a');
    expect(cluster.terms('a')).toEqual([1, 2, 3]);
    expect(cluster.terms('b')).toEqual([1, 2, 3]);
  });

  it('the number of entries per append is limited, so that a lost message costs little', () => {
    const cluster = bareCluster(['a', 'b'], { logs: { a: Array.from({ length: 1000 }, () => 1) } });
    cluster.elect('a');
    heartbeat(cluster, 'a');
    const sizes: number[] = [];
    cluster.crash('b');
    cluster.restart('b');
    for (const { message } of heartbeat(cluster, 'a'))
      if (message.kind === 'append') sizes.push(message.entries.length);
    expect(cluster.log('b')).toHaveLength(1001);
    expect(Math.max(...sizes)).toBeLessThanOrEqual(256);
  });

  it('pipelined appends send no entry twice if nothing is lost', () => {
    const cluster = ledByA({ rules: bareRules });
    for (let number = 0; number < 20; number += 1) cluster.propose('a', `x${number}`);
    const sent = cluster.inFlight.flatMap(({ to, message }) =>
      message.kind === 'append' && to === 'b' ? message.entries.map(({ index }) => index) : [],
    );
    expect(sent).toEqual(Array.from({ length: 20 }, (_, position) => position + 2));
  });

  it('the entries sent to a silent follower are limited', () => {
    const cluster = ledByA({ rules: bareRules });
    cluster.isolate('c');
    for (let number = 0; number < 2000; number += 1) cluster.propose('a', `x${number}`);
    const sent = cluster.inFlight.flatMap(({ to, message }) =>
      message.kind === 'append' && to === 'c' ? message.entries : [],
    );
    expect(sent.length).toBeLessThanOrEqual(1024);
    cluster.stabilize();
    const perBeat = cluster.timeOut('a').send.filter(({ to }) => to === 'c');
    expect(perBeat).toHaveLength(1);
    cluster.heal();
    heartbeat(cluster, 'a');
    heartbeat(cluster, 'a');
    expect(cluster.log('c')).toEqual(cluster.log('a'));
  });

  it('a follower that was silent for a heartbeat gets only empty appends until it answers', () => {
    const cluster = ledByA({ rules: bareRules });
    cluster.isolate('c');
    cluster.propose('a', 'x');
    cluster.stabilize();
    heartbeat(cluster, 'a');
    heartbeat(cluster, 'a');
    for (const data of ['y', 'z']) cluster.propose('a', data);
    expect(cluster.take(({ to }) => to === 'c')).toEqual([]);
    cluster.heal();
    cluster.timeOut('a');
    const appends = cluster
      .stabilize()
      .flatMap(({ to, message }) => (to === 'c' && message.kind === 'append' ? [message] : []));
    expect(appends).toMatchObject([
      { prevIndex: 2, entries: [] },
      { prevIndex: 1, entries: [{ data: 'x' }, { data: 'y' }, { data: 'z' }] },
    ]);
  });
});
