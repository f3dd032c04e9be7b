import { expect, it } from 'vitest';
import { orderExperiments } from './experiment-order.ts';
import { guarantees } from './guarantees/registry.ts';
import { planOf } from './run-experiment.ts';

/** To start and end a cluster of containers and to check its history. */
const aroundRunMs = 13_000;
const timeoutMs = 10 * 60_000;

it.each(['etcd', 'redis-sentinel', 'register'])(
  'the short form ends within 10 minutes in containers: %s',
  async (system) => {
    const setting = { system, environment: 'docker', seed: 1 };
    const lengths = await Promise.all(
      guarantees
        .flatMap((type) => type.experiments(true, setting))
        .filter(({ name }, i, all) => all.findIndex((other) => other.name === name) === i)
        .map(async (experiment) => {
          const plan = await planOf(experiment, setting, '').catch(() => undefined);
          if (plan === undefined) return 0;
          const phases = experiment.load?.(plan.summary.nodes.length).phases;
          const operations =
            phases?.reduce((sum, { ms }) => sum + ms, 0) ?? plan.summary.timeLimitMs + plan.calmMs;
          return operations + aroundRunMs;
        }),
    );
    const all = lengths.reduce((sum, each) => sum + each, 0);
    expect(all).toBeGreaterThan(timeoutMs / 3);
    expect(all).toBeLessThan(timeoutMs);
  },
);

it('repeats loads on several clusters, spread over the whole run', () => {
  const setting = { system: 'redis-sentinel', environment: 'docker', seed: 1 };
  const order = orderExperiments(guarantees.flatMap((type) => type.experiments(true, setting)));
  const places = order.flatMap(({ name }, i) =>
    name.startsWith('scaling-clients') ? [i / order.length] : [],
  );
  expect(places.length).toBeGreaterThan(2);
  expect(Math.min(...places)).toBeLessThan(0.3);
  expect(Math.max(...places)).toBeGreaterThan(0.6);
});
