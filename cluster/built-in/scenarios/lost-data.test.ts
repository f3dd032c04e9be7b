// A node that restarts without its data, or with an older copy, must not take part until it is added again, because its votes
// and acknowledgements could contradict those that it has forgotten.

import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { simEnvironment } from '../simulator/simulated-environment.ts';
import type { VirtualDisk } from '../simulator/world/disk/virtual-disk.ts';
import { registerSystem } from '../system/register-system.ts';
import { AdministeredCluster } from './administered-cluster.fixture.ts';

const lost = /^n\d: fatal: .*: its data is lost; remove the node and add it again$/;

/** Returns a function that puts the current files back. */
function copyOf(disk: VirtualDisk): () => void {
  const files = disk.paths.map((path) => [path, disk.contents(path)] as const);
  return () => {
    for (const path of disk.paths) disk.remove(path);
    for (const [path, contents] of files) {
      disk.openFile(path).write(contents, 0);
      disk.syncDirectory(dirname(path));
    }
  };
}

test('a node without its data is refused, also after a restart of its peers, until it is added again', async () => {
  const cluster = await AdministeredCluster.started({ flags: ['--snapshot-every=20'] });
  const { world } = cluster;
  for (let i = 0; i < 50; i += 1) await cluster.askUntilOk('n3', 'PUT', `/registers/k${i % 7}`, i);
  const machine = world.machine('n3');
  for (const { name } of world.machines) world.machine(name).kill();
  machine.wipe();
  cluster.start('n1', 'n2');
  await cluster.elected(['n1', 'n2']);
  for (const time of [1, 2]) {
    cluster.start('n3');
    await cluster.pass(3_000);
    expect(cluster.exits).toHaveLength(time);
    expect(cluster.exits.at(-1)).toMatch(lost);
  }
  await cluster.change('n1', { remove: 'n3' });
  machine.wipe();
  await cluster.change('n1', { add: 'n3' });
  cluster.start('n3');
  await cluster.change('n1', { promote: 'n3' });
  world.machine('n1').kill();
  expect(await cluster.askUntilOk('n3', 'GET', '/registers/k0')).toEqual({ value: 49 });
});

test.each(['first', 'added'] as const)('an older copy of the data of a node (%s) is refused', async (how) => {
  const cluster = await AdministeredCluster.started();
  const { world } = cluster;
  const leader = cluster.leader ?? '';
  const [node = '', other = ''] = cluster.names.filter((name) => name !== leader);
  const machine = world.machine(node);
  if (how === 'added') {
    await cluster.change(leader, { remove: node });
    machine.kill();
    machine.wipe();
    await cluster.change(leader, { add: node });
    cluster.start(node);
    await cluster.change(leader, { promote: node });
  }
  await cluster.askUntilOk(node, 'PUT', '/registers/k', 0);
  machine.kill();
  const putBack = copyOf(machine.disk);
  cluster.start(node);
  for (let i = 0; i < 20; i += 1) await cluster.askUntilOk(node, 'PUT', '/registers/k', i);
  machine.kill();
  putBack();
  cluster.start(node);
  await cluster.pass(3_000);
  expect(cluster.exits).toEqual([expect.stringMatching(lost)]);
  const lines = world.machine(leader).log.map(({ text }) => text);
  expect(lines).toContainEqual(
    expect.stringMatching(`node ${node} has acknowledged entries up to \\d+ and lacks some: `),
  );
  // The nodes remember the refusal after a restart, whichever leads.
  for (const name of [leader, other]) world.machine(name).kill();
  cluster.start(leader, other, node);
  await cluster.pass(3_000);
  expect(cluster.exits).toHaveLength(2);
  await cluster.askUntilOk(other, 'PUT', '/registers/k', 'after');
});

test('a node that has served before is refused at its start if it has no data, even without peers', async () => {
  const exits: string[] = [];
  const { signal } = new AbortController();
  await using environment = await simEnvironment({ seed: 1 }).up({
    nodes: ['n1'],
    ports: ['client', 'peer'],
    directory: '',
    signal,
    onUnexpectedExit: ({ lastWords }) => exits.push(lastWords),
  });
  const { nodes, time } = environment;
  const system = registerSystem();
  await time?.drive(async () => {
    for (const node of nodes) {
      await system.start(node, nodes);
      await system.awaitReady(node, signal);
      await node.signal('SIGKILL');
      await node.wipe();
      await system.start(node, nodes);
    }
    await time.sleep(1_000);
  });
  expect(exits).toEqual([
    expect.stringMatching(/has no data for node n1; if it is lost, remove the node and add it again$/),
  ]);
});
