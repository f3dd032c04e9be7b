// One test per rule of the paper's §7, under the production rules. Nodes exchange messages only when a test delivers them.

import { describe, expect, it } from 'vitest';
import type { Message } from '../messages.ts';
import type { PureCluster, PureClusterOptions } from '../testing/pure-cluster.fixture.ts';
import { heartbeat, ledByA, receive } from './paper.fixture.ts';

describe('§7 log compaction', () => {
  const small: Partial<PureClusterOptions> = { limits: { chunkLength: 3, keepEntries: 0 } };

  /** c lacks all entries that a and b have committed and compacted into a snapshot. */
  function behindASnapshot(options = small): PureCluster {
    const cluster = ledByA(options);
    cluster.isolate('c');
    for (const data of ['x', 'y']) cluster.propose('a', data);
    cluster.stabilize();
    cluster.compact('a');
    cluster.heal();
    return cluster;
  }

  it('each server takes its own snapshots of committed entries', () => {
    const cluster = ledByA(small);
    cluster.propose('a', 'x');
    cluster.compact('b');
    expect(cluster.node('b').disk.snapshot).toMatchObject({
      index: 1,
      term: 1,
      data: cluster.node('b').state,
    });
    expect(cluster.node('a').disk.snapshot).toBeUndefined();
  });

  it('a snapshot has the last index and term it covers, for the consistency check of the next entry', () => {
    const cluster = ledByA(small);
    cluster.compact('b');
    cluster.propose('a', 'x');
    cluster.stabilize();
    expect(cluster.status('b')).toMatchObject({ snapshotIndex: 1, firstIndex: 2, lastIndex: 2 });
  });

  it('a few entries before the snapshot are kept for followers that lag a little', () => {
    const cluster = behindASnapshot({ limits: { keepEntries: 2 } });
    heartbeat(cluster, 'a');
    expect(cluster.status('c')).toMatchObject({ snapshotIndex: 0, lastIndex: 3 });
    expect(cluster.snapshotsInstalled).toBe(0);
  });

  it('a leader sends its snapshot in chunks if a follower needs a compacted entry', () => {
    const cluster = behindASnapshot();
    cluster.timeOut('a');
    const pieces = cluster
      .stabilize()
      .flatMap(({ message }) => (message.kind === 'install' ? [message.chunk] : []));
    expect(pieces.length).toBeGreaterThan(1);
    expect(pieces.join('')).toBe(cluster.node('a').state);
    expect(cluster.node('c').state).toBe(cluster.node('a').state);
  });

  it('a snapshot replaces the whole log of a follower that lacks its last entry', () => {
    const cluster = behindASnapshot();
    heartbeat(cluster, 'a');
    expect(cluster.log('c')).toEqual([]);
    expect(cluster.status('c')).toMatchObject({ commit: 3, applied: 3, snapshotIndex: 3 });
  });

  it("a follower with the snapshot's last entry keeps its log", () => {
    const cluster = ledByA(small);
    cluster.propose('a', 'x');
    cluster.stabilize();
    const mark = { index: 2, term: 1, membership: cluster.status('a').membership };
    const piece: Message = {
      kind: 'install',
      term: 1,
      round: 1,
      mark,
      offset: 0,
      chunk: 'not used',
      done: true,
    };
    const before = cluster.log('b');
    expect(receive(cluster, 'b', 'a', piece)).toMatchObject([{ kind: 'installed', done: true }]);
    expect([cluster.log('b'), cluster.status('b').commit, cluster.snapshotsInstalled]).toEqual([
      before,
      2,
      0,
    ]);
  });

  it('duplicate and late chunks change nothing and are answered with the needed offset', () => {
    const cluster = behindASnapshot();
    cluster.timeOut('a');
    const pieces: Message[] = [];
    const seen = cluster.stabilize();
    pieces.push(...seen.flatMap(({ message }) => (message.kind === 'install' ? [message] : [])));
    cluster.propose('a', 'z');
    cluster.stabilize();
    const status = cluster.status('c');
    for (const piece of [...pieces, ...pieces]) {
      expect(receive(cluster, 'c', 'a', piece)).toMatchObject([{ kind: 'installed', index: 3, done: true }]);
    }
    expect(cluster.status('c')).toEqual(status);
  });

  it('only a lost chunk is resent, at the next heartbeat', () => {
    const cluster = behindASnapshot();
    cluster.timeOut('a');
    while (!cluster.inFlight.some(({ message }) => message.kind === 'install' && message.offset === 3)) {
      cluster.deliver();
    }
    cluster.take();
    cluster.timeOut('a');
    const offsets = cluster
      .stabilize()
      .flatMap(({ message }) => (message.kind === 'install' ? [message.offset] : []));
    expect(offsets).toEqual([3]);
    expect(cluster.node('c').state).toBe(cluster.node('a').state);
  });

  it('a follower that crashes while it receives a snapshot starts again', () => {
    const cluster = behindASnapshot();
    cluster.timeOut('a');
    while (!cluster.inFlight.some(({ message }) => message.kind === 'install' && message.offset === 3)) {
      cluster.deliver();
    }
    cluster.crash('c');
    cluster.restart('c');
    for (let beats = 0; beats < 5; beats += 1) heartbeat(cluster, 'a');
    expect(cluster.node('c').state).toBe(cluster.node('a').state);
  });

  it('a snapshot from a leader of an older term is refused with the later term', () => {
    const cluster = behindASnapshot();
    const mark = { index: 9, term: 1, membership: cluster.status('a').membership };
    const old: Message = { kind: 'install', term: 0, round: 1, mark, offset: 0, chunk: '', done: true };
    expect(receive(cluster, 'c', 'a', old)).toEqual([
      { kind: 'installed', term: 1, round: 0, index: 9, offset: 0, done: false },
    ]);
  });

  it('an append that starts before the snapshot changes no covered entry', () => {
    const cluster = ledByA(small);
    cluster.propose('a', 'x');
    const late = cluster.inFlight.filter(({ to }) => to === 'b');
    cluster.stabilize();
    heartbeat(cluster, 'a');
    cluster.compact('b');
    cluster.inFlight.push(...late);
    expect(cluster.stabilize().map(({ message }) => message)).toMatchObject([
      { kind: 'append', prevIndex: 1 },
      { kind: 'appended', match: 2 },
    ]);
    expect(cluster.status('b')).toMatchObject({ snapshotIndex: 2, lastIndex: 2, commit: 2 });
  });

  it('reads and commits do not wait for a follower that receives a snapshot', () => {
    const cluster = behindASnapshot();
    cluster.timeOut('a');
    while (!cluster.inFlight.some(({ message }) => message.kind === 'install')) cluster.deliver();
    cluster.take();
    const [write, read] = [cluster.propose('a', 'z'), cluster.read('a')];
    cluster.stabilize();
    expect([write, read].map((ticket) => cluster.answers.get(ticket)?.kind)).toEqual([
      'committed',
      'readable',
    ]);
  });

  it('a crash between writing a snapshot and compacting the log loses nothing', () => {
    const cluster = ledByA(small);
    cluster.propose('a', 'x');
    cluster.stabilize();
    cluster.saveSnapshot('a');
    cluster.crash('a');
    cluster.restart('a');
    expect(cluster.status('a')).toMatchObject({ commit: 2, applied: 2, snapshotIndex: 2, lastIndex: 2 });
    cluster.advance(1000);
    expect(cluster.leaders).toHaveLength(1);
  });

  it('a follower continues its log after an installed snapshot', () => {
    const cluster = behindASnapshot();
    heartbeat(cluster, 'a');
    const disk = cluster.log('c');
    expect(disk).toEqual([]);
    cluster.propose('a', 'z');
    cluster.stabilize();
    expect(cluster.log('c').map(({ index }) => index)).toEqual([4]);
  });
});
