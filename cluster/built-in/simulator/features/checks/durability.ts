// Power loss and disk errors at chosen steps of the storage.

import { type CheckedCluster, spareNode } from '../checked-cluster.ts';
import { ensure, ensureAtMost, type FeatureCheck } from '../feature-check.ts';

const busyDisk = ['--snapshot-every=4', '--keep-entries=0', '--segment-bytes=2048'];
/** A record spans several sectors, so that it can be torn. */
const padding = 'x'.repeat(700);

/** Cuts the power at one of the node's next disk steps. */
function losePowerAfter(cluster: CheckedCluster, node: string, steps: number): void {
  const { disk } = cluster.world.machine(node);
  let remaining = steps;
  disk.onMoment = () => {
    if (remaining-- === 0) cluster.powerOff(node);
  };
}

/** Writes increasing numbers at the leader until `node` is down, and returns the last one that was acknowledged. */
async function writeUntilDown(cluster: CheckedCluster, node: string, first: number): Promise<number> {
  const machine = cluster.world.machine(node);
  let acknowledged = first;
  const write = async (): Promise<boolean> => {
    const { code } = await cluster.api.attempt(cluster.leader ?? node, [
      'PUT /registers/k',
      [acknowledged + 1, padding],
    ]);
    if (code === 'ok') acknowledged++;
    return machine.state() === 'dead';
  };
  await cluster.waitFor(write, `${node} did not use its disk`);
  return acknowledged;
}

async function ensureRecovers(cluster: CheckedCluster, node: string, acknowledged: number): Promise<void> {
  cluster.start(node);
  await cluster.api.eventuallySucceeds(node, ['GET /registers/k']);
  const { value } = await cluster.api.succeeds(node, ['GET /registers/k']);
  const found = Array.isArray(value) ? Number(value[0]) : 0;
  ensure(found >= acknowledged, `${node} has write ${found} after write ${acknowledged} was acknowledged`);
}

async function survivesEachStep(cluster: CheckedCluster): Promise<void> {
  const machine = cluster.world.machine('n1');
  let acknowledged = 0;
  for (let steps = 0; steps < 40; steps++) {
    losePowerAfter(cluster, 'n1', steps);
    acknowledged = await writeUntilDown(cluster, 'n1', acknowledged);
    // The recovery is interrupted too.
    losePowerAfter(cluster, 'n1', cluster.random.integer(6));
    cluster.start('n1');
    acknowledged = await writeUntilDown(cluster, 'n1', acknowledged);
    await ensureRecovers(cluster, 'n1', acknowledged);
  }
  await cluster.terminate('n1');
  const snapshots = machine.disk.paths.filter((path) => path.includes('.snap'));
  // The removal of the previous one may not be durable yet.
  ensureAtMost('the number of snapshot files', snapshots.length, 2);
}

async function followerSurvives(cluster: CheckedCluster): Promise<void> {
  const { follower } = cluster.roles();
  for (let steps = 0; steps < 24; steps++) {
    cluster.kill(follower);
    // It needs a new term and a snapshot.
    await cluster.fill(5);
    await cluster.transfer();
    losePowerAfter(cluster, follower, steps);
    cluster.start(follower);
    const machine = cluster.world.machine(follower);
    await cluster.waitFor(
      () => machine.isOff || Boolean(machine.watched?.replica?.leader),
      `${follower} found no leader`,
    );
    await ensureRecovers(cluster, follower, await writeUntilDown(cluster, follower, 0));
  }
}

async function firstStartSurvives(cluster: CheckedCluster): Promise<void> {
  const machine = cluster.world.machine(spareNode);
  const start = (): void => cluster.startAmong(cluster.nodes, spareNode);
  for (let steps = 0; steps < 18; steps++) {
    losePowerAfter(cluster, spareNode, steps);
    start();
    await cluster.waitFor(() => machine.isOff, 'the new node did not make its files durable');
    start();
    await cluster.api.status(spareNode);
    cluster.kill(spareNode);
    machine.wipe();
  }
}

async function exitsOnDiskError(cluster: CheckedCluster): Promise<void> {
  const { api, world } = cluster;
  const { disk } = world.machine('n1');
  for (const request of [['POST /snapshot'], ['PUT /registers/k', 1]] as const) {
    disk.syncFailure = 'input/output error';
    const answer = api.send('n1', request);
    await cluster.awaitExit('n1', 1, /^fatal: .*EIO.*$/);
    ensure((await cluster.wait(answer)).code !== 'ok', `n1 acknowledged ${request[0]} after a failed sync`);
    cluster.start('n1');
    await cluster.awaitExit('n1', 1, /^fatal: .*EIO.*$/);
    disk.syncFailure = undefined;
    cluster.start('n1');
    await cluster.settle();
  }
}

async function outlastsFullDisk(cluster: CheckedCluster): Promise<void> {
  const { api, world } = cluster;
  const { disk } = world.machine('n1');
  const write = ['PUT /registers/k', 'x'.repeat(20_000)] as const;
  // Two writes fit into the current segment, and make the node prepare the next one.
  disk.isFull = true;
  for (let n = 0; n < 2; n++) await api.succeeds('n1', write);
  await cluster.pass(100);
  disk.isFull = false;
  for (let n = 0; n < 2; n++) await api.succeeds('n1', write);
  disk.isFull = true;
  for (let n = 0; n < 8; n++) void api.send('n1', write);
  await cluster.awaitExit('n1', 1, /^fatal: .*ENOSPC.*$/);
  disk.isFull = false;
  cluster.start('n1');
  await cluster.settle();
}

export const durabilityChecks: readonly FeatureCheck[] = [
  { claim: 'a node survives a power loss at any step', nodes: 1, flags: busyDisk, run: survivesEachStep },
  {
    claim: 'a node with --power-loss keeps what it has synced',
    nodes: 1,
    flags: [...busyDisk, '--power-loss'],
    run: survivesEachStep,
  },
  {
    claim: 'a follower survives a power loss while it catches up',
    flags: busyDisk,
    hasSlowDisks: true,
    run: followerSurvives,
  },
  {
    claim: 'a node survives a power loss during its first start',
    nodes: 1,
    flags: busyDisk,
    run: firstStartSurvives,
  },
  { claim: 'a node exits if its disk fails', nodes: 1, run: exitsOnDiskError },
  { claim: 'a full disk stops a node only once it needs the space', nodes: 1, run: outlastsFullDisk },
];
