import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { planTest } from '../../plan/plan-test.ts';
import { planTests } from './plan-tests.ts';

let directory = '';
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'gate-tests-'));
});
afterAll(() => rm(directory, { recursive: true }));

it('names the test of a workload file as its run directory is named', async () => {
  const file = join(directory, 'mine.mjs');
  const workload =
    "{ generator: repeat({ f: 'read', key: 'k' }), checker: { checker: 'linearizable', model: 'register' } }";
  await writeFile(file, `export default ({ repeat }) => (${workload});`);
  const [test] = await planTests([{ workloads: [relative('.', file)], seeds: [1], flags: {}, axes: {} }], 1);
  expect(test?.name).toMatch(/^\w.*mine\.mjs/);
  expect(planTest({ workload: 'register', name: test?.name ?? '' }).summary.name).toBe(test?.name);
});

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

it('runs a scenario once, with its own faults, beside a workload with two sets of faults', async () => {
  const file = join(directory, 'incident.mjs');
  await writeFile(file, 'export async function scenario({ pause, resume }) {}');
  const axes = { nemesis: ['kill', 'partition'] };
  const tests = await planTests([{ workloads: ['set', file], seeds: [1], flags: {}, axes }], 1);
  expect(tests.map(({ name }) => name)).toEqual([
    'set-local-kill-seed-1',
    'set-local-partition-seed-1',
    'incident-local-pause-seed-1',
  ]);
});
