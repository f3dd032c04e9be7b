import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { planTest } from '../../../plan/plan-test.ts';
import { drawTest } from './draw-test.ts';
import { keptTests } from './kept-seeds.ts';
import type { StoreSearch } from './search-space.ts';

const search: StoreSearch = {
  fixed: { environment: 'sim', system: './store.mjs' },
  workloads: [{ name: 'register', series: 'register-mine' }, { name: 'set' }],
  faults: ['kill', 'pause', 'membership'],
};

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
  it('have no earlier findings without a corpus', async () => {
    expect(await keptTests('no-such-corpus', search)).toEqual([]);
  });

  it('take the drawn flags of a finding from its command, and nothing that names code', async () => {
    const corpus = await corpusWith(
      'faultline test register --env sim --system ./other.mjs --bin x --nodes 5 --nemesis kill:leader --seed 7 --reread-keys',
    );
    const drawn = { nodes: 5, rereadKeys: true, nemesis: ['kill:leader'], seed: 7 };
    expect(await keptTests(corpus, search)).toEqual([
      { workload: 'register', ...search.fixed, ...drawn, stopOnCrash: true },
    ]);
  });

  it('warn of a finding whose number of nodes the campaign lacks', async () => {
    const corpus = await corpusWith('faultline test register --nodes 3 --nemesis kill --seed 7');
    const omitted: string[] = [];
    await keptTests(corpus, { ...search, nodes: 7, largerSizes: [9] }, ({ level }) => omitted.push(level));
    expect(omitted).toEqual([]);
    await keptTests(corpus, { ...search, nodes: 7 }, ({ level }) => omitted.push(level));
    expect(omitted).toContain('warning');
  });

  it('repeat a finding with the only size of the campaign', async () => {
    const corpus = await corpusWith('faultline test register --nodes 5 --nemesis kill --seed 7');
    expect(await keptTests(corpus, { ...search, nodes: 3, largerSizes: [] })).toMatchObject([{ nodes: 3 }]);
  });

  it.each([true, false])(
    'keep the connections of actions only if the adapter rolls back: %s',
    async (rollsBack) => {
      const corpus = await corpusWith(
        'faultline test actions --nodes 3 --nemesis kill --rate 17 --keep-connections --seed 7',
      );
      const workloads = [{ name: 'actions', series: 'register-mine' }];
      const [test] = await keptTests(corpus, {
        ...search,
        workloads,
        canKeepConnections: true,
        ...(rollsBack && { rollsBack }),
      });
      expect([test?.rate, test?.keepConnections === true]).toEqual([17, rollsBack]);
    },
  );

  it('redraw a finding seed if the campaign excludes its faults', async () => {
    const corpus = await corpusWith('faultline test register --nodes 3 --nemesis partition --seed 7');
    expect(await keptTests(corpus, search)).toEqual([
      drawTest({ ...search, workloads: [{ name: 'register' }] }, 7),
    ]);
  });
});
