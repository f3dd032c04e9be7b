import { expect, test } from 'vitest';
import { Stream } from '../../../../harness/core/random.ts';
import { VirtualCluster } from '../virtual-cluster.ts';
import { breakMinority, type Minority } from './broken-minority.ts';
import { cut } from './links.ts';

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];

async function startedCluster(): Promise<{ readonly cluster: VirtualCluster; readonly leader: string }> {
  const cluster = new VirtualCluster({ seed: 1, nodes });
  cluster.start(...nodes);
  const leader = await cluster.elected();
  await cluster.pass(500);
  return { cluster, leader };
}

test.each<[Minority]>([['any'], ['deaf leader']])(
  'a minority stays broken, and the other nodes serve clients (%s)',
  async (which) => {
    const { cluster, leader } = await startedCluster();
    const happened: string[] = [];
    const broken = breakMinority(cluster.world, Stream.of(3), which, {
      happened: (what) => happened.push(what),
    });
    expect(broken.size).toBeGreaterThan(0);
    expect(broken.size).toBeLessThan(3);
    expect(broken.has(leader) || which !== 'deaf leader').toBe(true);
    expect(happened).toHaveLength(broken.size);
    await cluster.pass(3_000);
    const [well = ''] = nodes.filter((name) => !broken.has(name));
    expect(await cluster.world.time.runFor(cluster.put(well, 'x', 1))).toBe(true);
  },
);

test('a deaf leader stays deaf when a fault that held its links heals', async () => {
  const { cluster, leader } = await startedCluster();
  const { network } = cluster.world;
  const heal = cut(cluster.world, [leader]);
  breakMinority(cluster.world, Stream.of(3), 'deaf leader');
  heal();
  const others = nodes.filter((name) => name !== leader);
  expect(others.map((from) => network.rule({ from, to: leader })?.kind)).toEqual(others.map(() => 'drop'));
});

test('no node is broken while some node is no voter', async () => {
  const { cluster, leader } = await startedCluster();
  const body = JSON.stringify({ voters: nodes.slice(0, 3) });
  await cluster.world.time.runFor(cluster.call(leader, { method: 'POST', path: '/membership', body }));
  await cluster.elected();
  expect(breakMinority(cluster.world, Stream.of(1), 'any').size).toBe(0);
});
