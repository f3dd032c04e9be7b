// A proof is a schedule that does harm with a bug, and none without it.

import { expect, it } from 'vitest';
import { Cluster, type Harm } from './cluster.fixture.ts';
import { loadStore } from './store.fixture.ts';

export function prove(bug: string, harm: Harm, schedule: (cluster: Cluster) => void): void {
  it(`${bug} does harm under a schedule that the correct store survives`, async () => {
    const correct = new Cluster(await loadStore());
    schedule(correct);
    expect(correct.finish()).toEqual([]);

    let triggers = 0;
    const faulty = new Cluster(await loadStore(bug, () => triggers++));
    schedule(faulty);
    expect(faulty.finish()).toContain(harm);
    expect(triggers).toBeGreaterThan(0);
  });
}

/** a and b run in the same term. c elects b, and gets a's request only after `between`. Then both take a write. */
export function askTwice(cluster: Cluster, between: () => void): void {
  cluster.draws = { a: 0.9, b: 0.95, c: 0 };
  cluster.restart('a', 'b', 'c');
  cluster.network.only('ac');
  cluster.runUntil('a', ({ role }) => role === 'candidate');
  cluster.network.hold('ac', 'requests');
  cluster.elect('b', 'c');
  between();
  cluster.network.release();
  cluster.network.only('ac', 'bc');
  cluster.run(10);
  cluster.write('b');
  cluster.write('a');
  cluster.draws = {};
}
