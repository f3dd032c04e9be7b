import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { Stream } from '../../../core/random.ts';
import { readBugSets } from '../bug-sets.ts';
import { Cluster } from './cluster.fixture.ts';
import { ids, links } from './network.fixture.ts';
import { loadStore, type Store } from './store.fixture.ts';

const sets = readBugSets(join(import.meta.dirname, '../testdata'));
const seeds = Array.from({ length: 12 }, (_, index) => index + 1);

function runRandomly(store: Store, seed: number): Cluster {
  const cluster = new Cluster(store, seed);
  const random = Stream.of(seed).fork('schedule').source();
  const changes = [
    () => cluster.network.only(...links.filter(() => random.next() < 0.5)),
    () => cluster.network.only(...links),
    () => cluster.network.hold(random.pick(links), random.pick(['requests', 'replies'] as const)),
    () => cluster.network.release(),
    () => cluster.restart(random.pick(ids)),
    () => cluster.powerCycle(...ids.filter(() => random.next() < 0.5)),
  ];
  for (let step = 0; step < 25; step++) {
    random.pick(changes)();
    cluster.run(random.pick([1, 50, 300, 600]));
    for (const id of cluster.leaders) {
      cluster.read(id);
      cluster.write(id, random.pick([0, 1, 1, 2, 3, 20]));
    }
  }
  if (random.next() < 0.5) cluster.kill(random.pick(ids));
  return cluster;
}

describe('random schedules', () => {
  it('leave the correct store safe and live', async () => {
    const store = await loadStore();
    const clusters = seeds.map((seed) => runRandomly(store, seed));
    expect(clusters.map((cluster) => cluster.finish())).toEqual(seeds.map(() => []));
    expect(clusters.flatMap(({ acknowledged }) => acknowledged).length).toBeGreaterThan(200);
  });

  it('expose a bug', async () => {
    const store = await loadStore('heartbeat-commits-unchecked', () => {});
    expect(seeds.some((seed) => runRandomly(store, seed).finish().length > 0)).toBe(true);
  });
});

describe('the bugs', () => {
  const names = Object.values(sets).flatMap((bugs) => bugs.map(({ name }) => name));

  it.each(names)('%s applies, and does no harm without a fault', async (name) => {
    const store = await loadStore(name, () => {});
    const cluster = new Cluster(store);
    cluster.run(1_000);
    for (const id of cluster.leaders) {
      cluster.write(id, 22);
      cluster.read(id, 3);
    }
    expect(cluster.finish()).toEqual([]);
    expect(store).not.toEqual(await loadStore());
  });

  it('alternate between the halves in the order of their commit hashes', () => {
    const sorted = [...sets.tuning, ...sets['held-out']].sort((x, y) =>
      x.source.slice(-40).localeCompare(y.source.slice(-40)),
    );
    expect(sorted.map(({ name }) => name)).toEqual(
      sets.tuning.flatMap(({ name }, index) => [name, `held-out-${index + 1}`]),
    );
  });

  it('are rejected by an unknown name', async () => {
    await expect(loadStore('typo')).rejects.toThrow('unknown RAFT_BUG: typo');
  });
});
