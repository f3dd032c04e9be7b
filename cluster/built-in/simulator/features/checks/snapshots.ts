// Snapshots, log compaction and catching up.

import type { CheckedCluster } from '../checked-cluster.ts';
import { ensure, ensureAtMost, ensureEqual, type FeatureCheck } from '../feature-check.ts';

const snapshotEvery = 20;
const keptEntries = 5;
const smallThresholds = [
  `--snapshot-every=${snapshotEvery}`,
  `--keep-entries=${keptEntries}`,
  '--segment-bytes=1024',
];

async function logIsBounded(cluster: CheckedCluster): Promise<void> {
  const { api, world } = cluster;
  for (let round = 0; round < 2; round++) {
    for (let n = 0; n < 4 * snapshotEvery; n++) await cluster.fill(1, n);
    await cluster.pass(300);
    for (const node of cluster.nodes) {
      const { firstIndex, snapshotIndex, lastIndex } = await api.status(node);
      const countFiles = (ending: string): number =>
        world.machine(node).disk.paths.filter((path) => path.endsWith(ending)).length;
      ensureAtMost(
        `the number of entries after ${node}'s snapshot`,
        lastIndex - snapshotIndex,
        snapshotEvery - 1,
      );
      ensureAtMost(`the number of entries that ${node} kept`, snapshotIndex + 1 - firstIndex, keptEntries);
      ensureEqual(`the number of ${node}'s snapshot files`, countFiles('.snap'), 1);
      ensureAtMost(`the number of ${node}'s log files`, countFiles('.seg'), 5);
      const { snapshots_taken_total: taken = 0 } = await api.metrics(node);
      ensureAtMost(`the number of snapshots that ${node} took`, taken, 6);
    }
    await cluster.restartAll();
  }
}

async function snapshotsOnRequest(cluster: CheckedCluster): Promise<void> {
  const { api } = cluster;
  const node = cluster.anyNode();
  const { applied } = await api.status(node);
  for (const { body } of await api.attemptMany(node, 3, () => ['POST /snapshot', { keepEntries: 0 }]))
    ensureEqual('the answer to POST /snapshot', body, { snapshot: applied });
  ensureEqual(`the first index of ${node}'s log`, (await api.status(node)).firstIndex, applied + 1);
  cluster.powerOff(node);
  cluster.start(node);
  ensureEqual(`${node}'s snapshot after a power loss`, (await api.status(node)).snapshotIndex, applied);
}

async function followerInstalls(cluster: CheckedCluster): Promise<void> {
  const { api } = cluster;
  const { leader, follower, other } = cluster.roles();
  // The snapshot needs several chunks, which may end inside a surrogate pair.
  const value = '😀'.repeat(10_000);
  cluster.kill(follower);
  await cluster.fill(30, value);
  await api.succeeds(leader, ['POST /snapshot', { keepEntries: 0 }]);
  cluster.start(follower);
  await cluster.settle();
  ensureEqual(
    `the number of snapshots that ${follower} installed`,
    (await api.status(follower)).counts.snapshotsInstalled,
    1,
  );
  ensure(
    (await api.status(leader)).counts.snapshotsSent > 0,
    `${leader} did not count the snapshot that it sent`,
  );
  cluster.kill(other, follower);
  cluster.start(follower);
  await cluster.settle([leader, follower]);
  await api.succeeds(follower, ['GET /registers/fill-29'], { value });
}

async function followerReplays(cluster: CheckedCluster): Promise<void> {
  const { api, world } = cluster;
  const { leader } = cluster.roles();
  const heal = cluster.cutOff(leader);
  await api.attemptMany(leader, 200, (n) => ['PUT /registers/lost', n]);
  const majority = cluster.nodes.filter((node) => node !== leader);
  await cluster.settle(majority);
  await cluster.fill(400);
  // The next leader has to search for the point at which the logs diverge.
  await cluster.transfer();
  await api.succeeds(cluster.roles().leader, ['POST /snapshot']);
  let frames = 0;
  world.network.observe(({ to }, _, phase) => {
    if (to === leader && phase === 'delivered') frames++;
  });
  heal();
  await cluster.settle();
  ensureAtMost(`the number of messages with which ${leader} caught up`, frames, 100);
  ensureEqual(
    `the number of snapshots that ${leader} installed`,
    (await api.status(leader)).counts.snapshotsInstalled,
    0,
  );
  // The log on its disk has the truncation too.
  await cluster.restartAll();
  await api.succeeds(leader, ['GET /registers/lost'], {});
}

export const snapshotChecks: readonly FeatureCheck[] = [
  { claim: 'snapshots keep the log short', flags: smallThresholds, run: logIsBounded },
  { claim: 'a node takes a durable snapshot on request', run: snapshotsOnRequest },
  { claim: 'a follower catches up from a large snapshot', run: followerInstalls },
  { claim: 'a deposed leader catches up from the log in a few messages', run: followerReplays },
];
