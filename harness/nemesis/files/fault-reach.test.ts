import { expect, it } from 'vitest';
import { assertionFile } from '../../controller/observers/assertions/assertion-files.ts';
import { raftLogFile } from '../../controller/observers/raft/files/message-files.ts';
import type { ChangedFiles } from '../../core/environment.ts';
import { FakeCluster } from '../testdata/fake-cluster.ts';
import { checkReach } from './fault-reach.ts';

function reachOf(fault: 'power' | 'disk', changed: ChangedFiles) {
  const cluster = new FakeCluster(1);
  const node = Object.assign(cluster.node('n1'), { changedFiles: () => Promise.resolve(changed) });
  const context = cluster.context();
  const logs = { files: () => ['/srv/server.log'] };
  return checkReach(node, { ...context, system: { ...context.system, logs } }, fault);
}

it('names files out of reach, except for logs and locks', async () => {
  const others = ['/srv/server.log', '/var/log/db/error', '/run/db.pid', '/tmp/hsperfdata_db/7'];
  expect(await reachOf('power', { spared: others })).toEqual({});
  expect(await reachOf('power', { spared: [...others, '/srv/wal.log'] })).toEqual({
    spared: ['/srv/wal.log'],
  });
});

it("ignores Faultline's own files, but not a directory with such a name", async () => {
  const node = { dataDirectory: '/data/node', logFiles: [] };
  const data = '/srv/faultline-raft-test/wal';
  const spared = [raftLogFile(node, 1), assertionFile(node, 1), `${assertionFile(node, 2)}.7`, data];
  expect(await reachOf('power', { spared })).toEqual({ spared: [data] });
});

it('a full disk counts if it holds any of the files that the store writes', async () => {
  expect(await reachOf('disk', { spared: ['/srv/wal'] })).toEqual({});
  expect(await reachOf('disk', { spared: ['/srv/wal'], reachesNone: true })).toEqual({
    spared: ['/srv/wal'],
  });
  expect(await reachOf('disk', { spared: [], reachesNone: true })).toHaveProperty('unused');
});
