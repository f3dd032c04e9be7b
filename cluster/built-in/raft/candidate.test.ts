// Nodes that hear a leader, or may have heard one before a crash, do not vote for others (§6, thesis §9.6).

import { beforeEach, describe, expect, it } from 'vitest';
import { heartbeat, receive, three } from './paper/paper.fixture.ts';
import { PureCluster } from './testing/pure-cluster.fixture.ts';

let cluster: PureCluster;

/** `c` does not hear the leader, but its log is up to date. */
beforeEach(() => {
  cluster = new PureCluster({ ids: three });
  cluster.elect('a');
  heartbeat(cluster, 'a');
  cluster.cutOneWay('a', 'c');
});

describe('a pre-vote', () => {
  it('is refused by a node that hears the leader', () => {
    while (cluster.deadline('a') < cluster.deadline('c')) heartbeat(cluster, 'a');
    cluster.timeOut('c');
    cluster.stabilize();
    expect([cluster.leaders, cluster.status('c').role]).toEqual([['a'], 'pre-candidate']);
  });

  it('is refused by a node that has just been started', () => {
    cluster.now = cluster.deadline('c') - 1;
    cluster.crash('b');
    cluster.restart('b');
    cluster.timeOut('c');
    cluster.deliver(({ to }) => to === 'b');
    const answer = cluster.take(({ from, to }) => from === 'b' && to === 'c');
    expect(answer).toMatchObject([{ message: { kind: 'pre-voted', granted: false } }]);
  });

  it('is granted by a node that does not hear the leader either', () => {
    cluster.now = Math.max(cluster.deadline('b'), cluster.deadline('c'));
    cluster.timeOut('c');
    cluster.deliver(({ to }) => to === 'b');
    const answer = cluster.take(({ from, to }) => from === 'b' && to === 'c');
    expect(answer).toMatchObject([{ message: { kind: 'pre-voted', granted: true } }]);
  });
});

it('timeout-now of an older term has no effect (thesis §3.10)', () => {
  const { term } = cluster.status('a');
  expect(receive(cluster, 'b', 'a', { kind: 'timeout-now', term: term - 1 })).toEqual([]);
  expect(cluster.status('b').role).toBe('follower');
  expect(receive(cluster, 'b', 'a', { kind: 'timeout-now', term })).toMatchObject([{ kind: 'request-vote' }]);
});
