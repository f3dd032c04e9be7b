// Slow links: everything that a leader sends needlessly delays its later messages.

import { expect, test } from 'vitest';
import { VirtualCluster } from '../simulator/virtual-cluster.ts';
import { calmProfile } from '../simulator/world/profile.ts';

const nodes = ['n1', 'n2', 'n3'];

/** How many entries followers lack after ten seconds with links of 8,000 bytes per second to the leader. */
async function lackingBehindSlowLinks(
  slow: number,
  { writers, readers }: { readonly writers: number; readonly readers: number },
): Promise<readonly number[]> {
  const cluster = new VirtualCluster({ seed: 3, nodes, profile: calmProfile });
  const { world } = cluster;
  cluster.start(...nodes);
  const leader = await cluster.elected();
  await cluster.pass(500);
  const followers = nodes.filter((node) => node !== leader).slice(0, slow);
  for (const follower of followers) {
    world.network.setRule({ from: leader, to: follower }, { kind: 'limit', bytesPerSecond: 8_000 });
    world.network.setRule({ from: follower, to: leader }, { kind: 'limit', bytesPerSecond: 8_000 });
  }
  const endUs = world.time.nowUs + 10_000_000;
  const repeat = async (ask: (number: number) => Promise<unknown>, pauseMs: number): Promise<void> => {
    for (let number = 0; world.time.nowUs < endUs; number++) {
      await ask(number);
      await new Promise<void>((resolve) => void world.time.after(pauseMs * 1000, resolve));
    }
  };
  for (let key = 0; key < writers; key++) {
    void repeat((number) => cluster.put(leader, `k${key}`, number), 50);
  }
  for (let key = 0; key < readers; key++) void repeat(() => cluster.get(leader, `k${key}`), 1);
  await cluster.pass(10_000);
  expect(cluster.leader).toBe(leader);
  const lastIndex = (node: string): number =>
    world.machine(node).watched?.replica?.raft.status(0).lastIndex ?? 0;
  expect(lastIndex(leader)).toBeGreaterThan(100);
  return followers.map((follower) => lastIndex(leader) - lastIndex(follower));
}

test('followers behind slow links keep up with writes that fit through them', async () => {
  const lacking = await lackingBehindSlowLinks(2, { writers: 4, readers: 0 });
  expect(Math.max(...lacking)).toBeLessThan(20);
});

test('read rounds that others confirm do not flood a follower behind a slow link', async () => {
  const lacking = await lackingBehindSlowLinks(1, { writers: 1, readers: 8 });
  expect(Math.max(...lacking)).toBeLessThan(20);
});
