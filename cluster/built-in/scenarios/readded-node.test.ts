// A node that was refused, removed and added again takes part with its current directory, even while a peer that does not
// know about the addition still refuses it.

import { expect, test } from 'vitest';
import { AdministeredCluster } from './administered-cluster.fixture.ts';

/** Delays the other nodes' frames behind the frames from the node that does not know about the addition. */
const slowUs = 100_000;

test('a node that was added again takes part, even if a peer still refuses it', async () => {
  const cluster = await AdministeredCluster.started({ nodes: ['n1', 'n2', 'n3', 'n4', 'n5'] });
  const { world } = cluster;
  const leader = cluster.leader ?? '';
  const [node = '', apart = '', ...others] = cluster.names.filter((each) => each !== leader);
  await cluster.askUntilOk(leader, 'PUT', '/registers/k', 1);
  world.machine(node).powerOff();
  world.machine(node).wipe();
  cluster.start(node);
  await cluster.pass(3_000);
  expect(cluster.exits).toHaveLength(1);
  for (const other of [leader, ...others]) {
    world.network.setRule({ from: other, to: apart }, { kind: 'drop' });
    world.network.setRule({ from: apart, to: other }, { kind: 'drop' });
  }
  await cluster.change(leader, { remove: node });
  await cluster.change(leader, { add: node });
  let isTurnedAway = false;
  world.network.adversary = ({ from, to }, frame) => {
    if (to !== node) return 'pass';
    if (from !== apart) return { delayUs: slowUs };
    isTurnedAway ||= (frame.payload() as { readonly kind?: unknown }).kind === 'turned-away';
    return 'pass';
  };
  cluster.start(node);
  await cluster.pass(5_000);
  expect(isTurnedAway).toBe(true);
  expect(cluster.exits).toHaveLength(1);
  await cluster.change(leader, { promote: node });
});

test('a refused node neither votes nor leads, and ends unless it was added again', async () => {
  const cluster = await AdministeredCluster.started();
  const { world } = cluster;
  await cluster.askUntilOk('n1', 'PUT', '/registers/k', 1);
  const lost = ['n2', 'n3'];
  for (const node of lost) {
    world.machine(node).powerOff();
    world.machine(node).wipe();
  }
  const turnedAway = new Set<string>();
  const said: string[] = [];
  world.network.observe(({ from, to }, frame, phase) => {
    const { kind, message } = frame.payload() as { kind: string; message?: { kind: string } };
    if (phase === 'delivered' && kind === 'turned-away') turnedAway.add(to);
    if (phase === 'sent' && turnedAway.has(from) && message !== undefined) said.push(message.kind);
  });
  // Otherwise the two empty nodes could form a majority before the third refuses them.
  world.network.adversary = ({ from, to }) =>
    lost.includes(from) && lost.includes(to) ? { delayUs: 1_000_000 } : 'pass';
  cluster.start(...lost);
  await cluster.pass(5_000);
  expect(cluster.exits).toHaveLength(2);
  expect(turnedAway).toEqual(new Set(lost));
  expect(said).toEqual([]);
});
