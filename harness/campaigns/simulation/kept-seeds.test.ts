import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { planTest } from '../../plan/plan-test.ts';
import { drawTest, type StoreSearch } from './draw-test.ts';
import { keptTests, testsToTry } from './kept-seeds.ts';

const search: StoreSearch = {
  system: './store.mjs',
  workloads: [{ name: 'register', series: 'register-mine' }, { name: 'set' }],
  faults: ['kill', 'pause', 'membership'],
  frequent: [],
};
const testOf = (seed: number) => ({ seed, words: drawTest(search, seed) });

async function corpusWith(command: string): Promise<string> {
  const corpus = await mkdtemp(join(tmpdir(), 'faultline-corpus-'));
  onTestFinished(() => rm(corpus, { recursive: true }));
  const run = join(corpus, 'register-mine', '1');
  await mkdir(run, { recursive: true });
  const plan = { ...planTest({ workload: 'register', seed: 7 }).summary, command };
  await writeFile(join(run, 'run.json'), JSON.stringify({ format: 1, plan, startedAt: '', versions: {} }));
  return corpus;
}

describe('the tests of a campaign', () => {
  it('start with the seeds of earlier findings, without duplicates', () => {
    const plan = { firstSeed: 1, lastSeed: 4, shard: 0, shards: 1 };
    expect([...testsToTry([9, 2].map(testOf), search, plan)]).toEqual([9, 2, 1, 3, 4].map(testOf));
  });

  it('are divided among the shards', () => {
    const ofShard = (shard: number) =>
      [...testsToTry([9, 3].map(testOf), search, { firstSeed: 1, lastSeed: 4, shard, shards: 2 })].map(
        ({ seed }) => seed,
      );
    expect([ofShard(0), ofShard(1)]).toEqual([
      [9, 1],
      [3, 2, 4],
    ]);
  });

  it('have no earlier findings without a corpus', async () => {
    expect(await keptTests('no-such-corpus', search)).toEqual([]);
  });

  it('take the drawn flags of a finding from its command, and nothing that names code', async () => {
    const corpus = await corpusWith(
      'faultline test register --env sim --system ./other.mjs --bin x --nodes 5 --nemesis kill:leader --seed 7 --reread-keys',
    );
    expect((await keptTests(corpus, search)).map(({ words }) => words.join(' '))).toEqual([
      'test register --env sim --system ./store.mjs --nodes 5 --reread-keys --nemesis kill:leader --seed 7 --stop-on-crash',
    ]);
  });

  it('redraw a finding seed if the campaign excludes its faults', async () => {
    const corpus = await corpusWith('faultline test register --nodes 3 --nemesis partition --seed 7');
    expect(await keptTests(corpus, search)).toEqual([
      { seed: 7, words: drawTest({ ...search, workloads: [{ name: 'register' }] }, 7) },
    ]);
  });
});
