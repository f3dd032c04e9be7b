import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { planTests } from './plan-tests.ts';

let directory = '';
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'gate-tests-'));
});
afterAll(() => rm(directory, { recursive: true }));

it("uses the system's default faults unless others are given", async () => {
  const file = join(directory, 'store.mjs');
  const store = "{ name: 'mine', usualFaults: ['kill:all', 'pause'], start() {}, read() {}, write() {} }";
  await writeFile(file, `export default ${store};`);
  const matrix = { workloads: ['register'], seeds: [1], flags: { nodes: '3' } };
  const faultsOf = async (axes: Readonly<Record<string, readonly string[]>>) =>
    (await planTests([{ ...matrix, axes: { env: ['local'], ...axes } }], 1)).map(({ words }) =>
      words.join(' '),
    );
  expect(await faultsOf({ system: ['register', file] })).toEqual([
    'test register --env local --system register --nemesis partition,kill,pause --nodes 3 --seed 1',
    `test register --env local --system ${file} --nemesis kill:all,pause --nodes 3 --seed 1`,
  ]);
  expect(await faultsOf({ system: [file], nemesis: ['kill'] })).toEqual([
    `test register --env local --system ${file} --nemesis kill --nodes 3 --seed 1`,
  ]);
});
