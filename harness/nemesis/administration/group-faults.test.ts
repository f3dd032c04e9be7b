import { expect, it } from 'vitest';
import type { Shards } from '../../core/system.ts';
import type { FaultContext } from '../fault-context.ts';
import { makeFault } from '../registry.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';

/** A cluster of three groups with six shards. */
class Sharded extends FakeCluster {
  readonly places = [0, 1, 2, 0, 1, 2];
  /** The nodes on which each group is stopped. */
  readonly down = [new Set<string>(), new Set<string>(), new Set<string>()];
  refuses = false;

  sharded(): FaultContext {
    const shards: Shards = {
      count: 6,
      groups: 3,
      stopped: new Set(),
      move: async (shard, group) => {
        if (this.refuses) throw new Error('the key is moving to another group');
        this.places[shard] = group;
      },
      stop: async (group, { name }) => void this.down[group]?.add(name),
      start: async (group, { name }) => void this.down[group]?.delete(name),
    };
    return this.context({ system: { ...this.system(), shards } });
  }
}

it('a group that leaves has no shard until it joins again', async () => {
  const cluster = new Sharded(3);
  const { nemesis } = makeFault('leave-group', cluster.sharded());
  const outcome = await nemesis.invoke({ f: 'leave-group' }, never);
  expect(outcome.status).toBe('applied');
  expect(cluster.places).not.toContain(outcome.evidence['group']);
  expect(new Set(cluster.places).size).toBe(2);
  await nemesis.invoke({ f: 'join-group' }, never);
  expect(cluster.places).toEqual([0, 1, 2, 0, 1, 2]);
  cluster.refuses = true;
  expect(await nemesis.invoke({ f: 'leave-group' }, never)).toMatchObject({
    status: 'skipped',
    reason: 'the key is moving to another group',
  });
});

it('a group is stopped on all nodes, and no shard moves meanwhile', async () => {
  const cluster = new Sharded(3);
  const context = cluster.sharded();
  const { nemesis } = makeFault('stop-group', context);
  const outcome = await nemesis.invoke({ f: 'stop-group' }, never);
  expect(outcome.status).toBe('applied');
  expect(cluster.down.map(({ size }) => size).toSorted((a, b) => a - b)).toEqual([0, 0, 3]);
  const leaving = makeFault('leave-group', context).nemesis;
  expect((await leaving.invoke({ f: 'leave-group' }, never)).reason).toMatch(/^group \d is stopped$/);
  await nemesis.restore();
  expect(cluster.down.every(({ size }) => size === 0)).toBe(true);
  expect((await leaving.invoke({ f: 'leave-group' }, never)).status).toBe('applied');
});

it('without a majority of nodes no group is stopped', async () => {
  const cluster = new Sharded(3);
  const context = cluster.sharded();
  for (const name of ['n1', 'n2']) context.nodeStates.observe(name, 'dead');
  const { nemesis } = makeFault('stop-group', context);
  expect(await nemesis.invoke({ f: 'stop-group' }, never)).toMatchObject({ status: 'skipped' });
  expect(cluster.down.every(({ size }) => size === 0)).toBe(true);
});
