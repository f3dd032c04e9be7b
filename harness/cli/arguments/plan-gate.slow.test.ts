import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { commandDirectory } from '../end-to-end/tool-in-process.fixture.ts';

it('a gate passes its flags on to the campaign, and names those that it cannot', async () => {
  await using directory = await commandDirectory();
  const gate =
    'gate register --fuzz 1m --env sim --nemesis kill:n1 --skip-calls cas --nodes 3 --rate 9 --dry-run';
  const { stdout, stderr } = await directory.start(...gate.split(' '));
  expect(stdout).toMatch(/ fuzz .*--nemesis kill:n1 --nodes 3 --skip-calls cas$/m);
  expect(stderr).toContain('this gate leaves out fuzzing with --rate');
});

it('a gate reads a finding whose extension is in capitals', async () => {
  await using directory = await commandDirectory();
  await mkdir(join(directory.path, 'faultline-findings'));
  await writeFile(join(directory.path, 'faultline-findings/lost.JSON'), '{');
  const { exitCode, stderr } = await directory.start('gate', '--dry-run');
  expect({ exitCode, stderr }).toEqual({
    exitCode: exitCodes.usage,
    stderr: expect.stringContaining('lost.JSON'),
  });
});

async function dryRun(flags: string, storeFile?: string) {
  await using directory = await commandDirectory();
  if (storeFile !== undefined) await writeFile(join(directory.path, 'store.mjs'), storeFile);
  return await directory.start('gate', ...flags.split(' '), '--fuzz', '1m', '--dry-run');
}

const adapter = "export default { name: 'mine', start: () => ['true'], read() {}, write() {} };";

it('a gate can target any of the five nodes of its tests', async () => {
  expect((await dryRun('register --env sim --nemesis pause:n4')).stdout).toMatch(/ fuzz .*pause:n4/);
  expect((await dryRun('--env sim --nemesis pause:n4 --nodes 3')).exitCode).toBe(exitCodes.usage);
  expect((await dryRun('--env sim --nemesis pause:n6')).exitCode).toBe(exitCodes.usage);
});

it('a gate with --skip-calls runs tests beside its campaign', async () => {
  expect((await dryRun('--env sim --skip-calls cas')).stdout).toMatch(/ test register .*--skip-calls cas/);
});

it.each(['throw new Error("must not run");', 'export default new Map();'])(
  'a gate does not take "%s" for an adapter',
  async (text) => {
    const { exitCode, stdout } = await dryRun('--env sim', text);
    expect(exitCode).toBe(exitCodes.valid);
    expect(stdout).not.toContain('store.mjs');
  },
);

it.each(['export default { start() {} };', 'export default {'])(
  'a gate rejects the broken adapter "%s"',
  async (text) => {
    expect((await dryRun('--env sim', text)).exitCode).toBe(exitCodes.usage);
  },
);

async function planWithThreshold() {
  await using directory = await commandDirectory();
  const test = { workload: 'register', system: './store.mjs', seeds: '1..2', without: ['laps'] };
  const config = { tests: { test }, fuzz: { for: '1m' }, minAvailability: 0.5 };
  await writeFile(join(directory.path, 'store.mjs'), adapter);
  await writeFile(join(directory.path, 'faultline.config.json'), JSON.stringify(config));
  return await directory.start('gate', '--dry-run');
}

it("a gate's threshold turns nothing off", async () => {
  const { stdout, stderr } = await planWithThreshold();
  expect(stderr).toContain(
    'Faultline adds to 2 tests: failover, early-timeouts, late-faults, write-once-keys,',
  );
  expect(stdout + stderr).not.toMatch(/failover-timeout/);
  expect(stdout).toMatch(/ fuzz .*--without laps/);
});

it.each([
  [[3], {}, '', '--sizes 3'],
  [[5, 3], {}, '', '--sizes 5,3'],
  [[['a', 'b', 'c']], {}, '', '--sizes 3'],
  [[['a', 'b', 'c']], { nodes: ['a', 'b', 'c'] }, '', '--nodes a,b,c'],
  [[1], {}, '', '--nodes 1'],
  [[undefined], {}, '', ''],
  [[undefined, 1], { nemesis: ['partition'] }, '', '--sizes 3,5,1'],
  [[3, 1], { nemesis: ['partition'] }, 't1', '--sizes 3,1'],
  [[['a', 'b', 'c'], 1], {}, '', '--sizes 3,1'],
  [[3, 1], {}, 't1', '--sizes 1'],
  [[1, 3], {}, '', '--nodes 1'],
  [[1, 3], {}, 't1', '--sizes 3'],
  [[1, 3], { sizes: [3] }, '', '--sizes 3'],
  [[3], { system: 'register-stale' }, 'register', ''],
  [[3], { sizes: [3, 5] }, '', '--sizes 3,5'],
  [[3], { sizes: [3, 5] }, '--nodes 4', '--nodes 4'],
  [[3], { nemesis: ['kill:n5'] }, '', ''],
  [[3, 5], {}, 't1', '--sizes 5'],
  [[3], {}, '--system register-stale', '--sizes 3'],
  [[3], {}, 'register', '--workload register --sizes 3'],
  [[3], {}, 'register set', '--workload register,set --sizes 3'],
  [[3], { workload: 'set' }, 'register', '--workload set --sizes 3'],
])(
  'with tests of %j nodes and the fuzz entry %j, "gate %s" fuzzes with "%s"',
  async (clusters, fuzz, words, expected) => {
    await using directory = await commandDirectory();
    const test = { system: 'register', environment: 'sim', workload: 'register', nemesis: ['kill'] };
    const tests = Object.fromEntries(clusters.map((nodes, i) => [`t${i}`, { ...test, nodes }]));
    await writeFile(join(directory.path, 'faultline.config.json'), JSON.stringify({ tests, fuzz }));
    const { stdout, stderr } = await directory.start(...`gate ${words} --fuzz 1m --dry-run`.split(/ +/));
    const [command] = /^faultline fuzz .*/m.exec(stdout) ?? [];
    expect(command, stderr).toBeDefined();
    expect(command?.match(/--(?:workload|nodes|sizes) \S+/g)?.join(' ') ?? '').toBe(expected);
  },
);
