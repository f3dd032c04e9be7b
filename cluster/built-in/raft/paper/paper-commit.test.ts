// One test per rule of the paper, named after figure 2 and its sections. Nodes exchange messages only when a test delivers
// them.

import { describe, expect, it } from 'vitest';
import { Raft } from '../raft.ts';
import { paperRules } from '../rules.ts';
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
  three,
} from './paper.fixture.ts';

describe('§5.4.1 election restriction', () => {
  it.each([
    { own: [1, 1], candidate: [1, 1], granted: true },
    { own: [1, 1], candidate: [1, 1, 1], granted: true },
    { own: [1, 1, 1], candidate: [1, 1], granted: false },
    { own: [1, 1, 1], candidate: [1, 2], granted: true },
    { own: [1, 2], candidate: [1, 1, 1], granted: false },
  ])(
    'a node with the terms $own grants its vote to one with $candidate: $granted',
    ({ own, candidate, granted }) => {
      const cluster = bareCluster(three, { logs: { a: candidate, b: own } });
      cluster.timeOut('a');
      cluster.timeOut('a');
      cluster.deliver(({ to }) => to === 'b');
      expect(cluster.take(({ from }) => from === 'b').at(-1)?.message).toMatchObject({
        kind: 'vote',
        granted,
      });
    },
  );

  it('a node without a committed entry cannot win', () => {
    const cluster = ledByA({ rules: bareRules });
    cluster.isolate('c');
    cluster.propose('a', 'x');
    cluster.stabilize();
    cluster.heal();
    cluster.isolate('a');
    for (let tries = 0; tries < 5; tries += 1) {
      cluster.timeOut('c');
      cluster.stabilize();
    }
    expect(cluster.status('c').role).toBe('candidate');
    cluster.elect('b');
    expect(cluster.log('c').map(({ data }) => data)).toContain('x');
  });
});

describe('§5.4.2 entries of earlier terms', () => {
  // Figure 8 from (b) on: a has sent its entry of term 2 only to b, and e was elected in term 3 and has not sent its entry.
  const figure8 = { term: 3, logs: { a: [1, 2], b: [1, 2], c: [1], d: [1], e: [1, 3] } };
  // The no-op of a leader would add an entry of its own term, so it is disabled as in the figure.
  const asInTheFigure = { ...bareRules, needsNoop: () => false };

  it('figure 8 (c) and (d): an old entry on a majority is not committed, and a later leader may remove it', () => {
    const cluster = bareCluster(five, { ...figure8, rules: asInTheFigure });
    cluster.crash('e');
    cluster.cutOneWay('a', 'd');
    cluster.cutOneWay('d', 'a');
    cluster.elect('a');
    expect(['a', 'b', 'c'].map((id) => cluster.terms(id))).toEqual([
      [1, 2],
      [1, 2],
      [1, 2],
    ]);
    expect(cluster.status('a').commit).toBe(0);
    cluster.crash('a');
    cluster.restart('e');
    cluster.timeOut('e');
    cluster.take();
    cluster.elect('e');
    cluster.propose('e', 'x');
    cluster.stabilize();
    expect(['b', 'c', 'd', 'e'].map((id) => cluster.terms(id).slice(0, 2))).toEqual([
      [1, 3],
      [1, 3],
      [1, 3],
      [1, 3],
    ]);
  });

  it("figure 8 (e): an entry of the leader's own term on a majority commits all entries before it", () => {
    const cluster = bareCluster(five, { ...figure8, rules: asInTheFigure });
    cluster.crash('e');
    cluster.elect('a');
    cluster.propose('a', 'x');
    cluster.stabilize();
    expect(cluster.status('a').commit).toBe(3);
    cluster.crash('a');
    cluster.restart('e');
    for (let tries = 0; tries < 5; tries += 1) {
      cluster.timeOut('e');
      cluster.stabilize();
    }
    expect(cluster.status('e').role).toBe('candidate');
  });
});

describe('§5.5 crashes of followers and candidates', () => {
  it('a duplicate append has no further effect', () => {
    const cluster = bareCluster(three);
    const message = append({ entries: [entry(1, 1), entry(2, 1)], commit: 1 });
    const first = receive(cluster, 'b', 'a', message);
    expect(receive(cluster, 'b', 'a', message)).toEqual(first);
    expect([cluster.terms('b'), cluster.applied('b').length]).toEqual([[1, 1], 1]);
  });

  it('a restarted node has its term, vote and log, and applies entries again from the first one', () => {
    const cluster = ledByA({ rules: bareRules });
    cluster.propose('a', 'x');
    cluster.stabilize();
    cluster.crash('b');
    cluster.restart('b');
    expect(cluster.status('b')).toMatchObject({ term: 1, commit: 0, lastIndex: 2 });
    expect(cluster.applied('b')).toEqual([]);
    heartbeat(cluster, 'a');
    expect(cluster.applied('b').map(({ data }) => data)).toEqual(['', 'x']);
  });

  it('no acknowledged entry is lost if all nodes crash at once', () => {
    const cluster = ledByA({ ids: five, rules: bareRules });
    const ticket = cluster.propose('a', 'x');
    cluster.stabilize();
    expect(cluster.answers.get(ticket)?.kind).toBe('committed');
    for (const id of five) cluster.crash(id);
    for (const id of five) cluster.restart(id);
    cluster.elect('d');
    expect(cluster.applied('d').map(({ data }) => data)).toEqual(['', 'x', '']);
  });

  it('a log with a later term than the saved one violates an assertion', () => {
    const options = {
      id: 'a',
      membership: { voters: three, learners: [], addresses: {} },
      heartbeatMs,
      electionMs,
      random: () => 0,
      rules: paperRules,
      now: 0,
    };
    expect(
      () => new Raft({ ...options, hardState: { term: 1, votedFor: null }, entries: [entry(1, 2)] }),
    ).toThrow('broken: no entry has a higher term than the node (lastTerm 2, term 1)');
  });
});
