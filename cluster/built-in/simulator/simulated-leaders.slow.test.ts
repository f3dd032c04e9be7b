import { expect, it } from 'vitest';
import { runInMemory } from '../../../harness/campaigns/fuzz/register/trial/run-trial.ts';
import { planTest } from '../../../harness/plan/plan-test.ts';
import { simEnvironment } from './simulated-environment.ts';
import { watchClaims } from './simulated-leaders.ts';
import type { World } from './world/world.ts';

it('each claim to lead is reported when it starts and ends, and observing does not change the run', async () => {
  const run = async (listens: boolean) => {
    const claims: (readonly [node: string, term: number | undefined])[] = [];
    let world: World | undefined;
    const config = {
      nodes: 3,
      rate: 50,
      timeLimitMs: 4_000,
      nemesis: ['kill'],
      nemesisIntervalMs: 500,
      seed: 5,
    };
    const plan = planTest({ workload: 'register', environment: 'sim', ...config });
    const environment = simEnvironment({
      seed: config.seed,
      onWorld(made) {
        world = made;
        if (listens) watchClaims(made, (node, term) => claims.push([node, term]));
      },
    });
    await runInMemory({ ...plan, environment });
    return { claims, digest: world?.digest() };
  };
  const { claims, digest } = await run(true);
  expect((await run(false)).digest).toBe(digest);
  const terms = claims.flatMap(([, term]) => term ?? []);
  expect(terms.length).toBeGreaterThan(1);
  expect(terms).toEqual([...new Set(terms)].sort((a, b) => a - b));
  // The last leader was stopped at the end, and those before it were killed or deposed.
  for (const node of new Set(claims.map(([name]) => name))) {
    const own = claims.filter(([name]) => name === node).map(([, term]) => term !== undefined);
    expect(own).toEqual(own.map((_, i) => i % 2 === 0));
    expect(own.at(-1)).toBe(false);
  }
});
