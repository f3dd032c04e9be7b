// Every sentence that explains the violation of a key-value store is true of the history.

import { expect, it } from 'vitest';
import { budget } from '../../checkers/checker.ts';
import { History } from '../../checkers/history/history.ts';
import { mutated } from '../../checkers/objects/kv/brute-force.fixture.ts';
import { type KvShape, simulatedKvOps } from '../../checkers/objects/kv/simulated-kv.fixture.ts';
import { randomNumbers } from '../../checkers/random-numbers.ts';
import { builtInChecker } from '../../checkers/registry.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { runOf } from '../testdata/synthetic-run.ts';
import { checkExplanations } from './check-explanation.fixture.ts';

const seeds = process.env['FAULTLINE_LONG'] === '1' ? 5000 : 400;
const calls = ['get', 'put', 'create', 'update', 'delete', 'batch', 'list'];

async function* runs(count: number): AsyncGenerator<TestRun> {
  for (let seed = 1; seed <= count; seed++) {
    const random = randomNumbers(seed);
    const versions = (['revisions', 'revisions', 'etags', 'counters'] as const)[seed % 4] ?? 'etags';
    const shape: KvShape = {
      operations: 16,
      clients: 3,
      keys: 2,
      crashed: 0.1,
      versions,
      calls: seed % 4 === 0 ? [...calls, 'watch', 'watch', 'watch', 'watch'] : calls,
    };
    const history = History.of(
      mutated([...simulatedKvOps(seed, shape)], (limit) => Math.floor(random() * limit)),
    );
    const result = await builtInChecker({ checker: 'kv' }).check(history, budget({}));
    yield runOf(history, { conclusion: 'violation', result, plan: { model: 'kv', seed } });
  }
}

it('explanations of key-value stores state only facts', async () => {
  const titles = new Set<string | undefined>();
  for await (const run of runs(seeds)) {
    const { problems, explanations } = checkExplanations(run);
    expect(problems, `seed ${run.plan.seed}`).toEqual([]);
    for (const text of explanations) titles.add(/^[^:]+/.exec(text)?.[0]);
  }
  expect(titles.size).toBeGreaterThanOrEqual(10);
}, 900_000);

it.each([
  ['a wrong revision', /(returned revision )(\d+)/],
  ['a wrong value', /(: process \d+ returned \S+ = )(\d+)/],
])('the fact check notices %s', async (_, number) => {
  let edited = 0;
  for await (const run of runs(150)) {
    const changed = checkExplanations(run, (text) => text.replace(number, '$1999'));
    if (!changed.explanations.join().includes('999')) continue;
    edited++;
    expect(changed.problems).not.toEqual([]);
  }
  expect(edited).toBeGreaterThan(0);
});
