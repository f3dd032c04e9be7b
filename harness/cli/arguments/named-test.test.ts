import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest';
import { parseArgs } from '../../plan/flags/parse-args.ts';
import { testSyntax } from '../../plan/flags/test-options.ts';
import { configFromFlags } from '../../plan/settings/config-flags.ts';
import { resolveNamedTest } from './named-test.ts';

const tests = {
  smoke: {
    workload: 'set',
    system: './store.mjs',
    nemesis: ['kill'],
    timeLimitMs: 2_000,
    failFast: true,
    seeds: '4..6',
  },
  wide: { workload: 'set', environment: ['sim', 'local'] },
  both: { workload: ['register', 'set'] },
  register: { workload: 'set' },
};

let project = '';
beforeAll(async () => {
  project = await mkdtemp(join(tmpdir(), 'faultline-named-'));
  await mkdir(join(project, 'sub'));
  await writeFile(join(project, 'faultline.config.json'), JSON.stringify({ tests }));
});
afterEach(() => vi.restoreAllMocks());
afterAll(() => rm(project, { recursive: true, force: true }));

async function resolve(line: string) {
  vi.spyOn(process, 'cwd').mockReturnValue(join(project, 'sub'));
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const argv = line.split(' ');
  return configFromFlags(await resolveNamedTest(parseArgs(testSyntax, argv), ['test', ...argv]));
}

it('a named test has its settings, its first seed, and its adapter relative to the config file', async () => {
  const { seeds: _seeds, ...settings } = tests.smoke;
  expect(await resolve('smoke')).toMatchObject({ ...settings, system: '../store.mjs', seed: 4 });
});

it('flags override the settings', async () => {
  const config = await resolve('--nemesis pause smoke --seed 9 --no-fail-fast');
  expect(config).toMatchObject({ workload: 'set', nemesis: ['pause'], seed: 9, timeLimitMs: 2_000 });
  expect(config.failFast).toBeUndefined();
  expect(await resolve('smoke --faults run')).not.toHaveProperty('timeLimitMs');
});

it('a matrix needs a flag that chooses one run', async () => {
  await expect(resolve('wide')).rejects.toThrow('has 2 values for --env; choose one, such as --env sim');
  expect(await resolve('wide --env local')).toMatchObject({ environment: 'local' });
  await expect(resolve('both')).rejects.toThrow('faultline gate both');
});

it('a workload keeps its name, and a typo gets a suggestion', async () => {
  expect(await resolve('register')).toMatchObject({ workload: 'register' });
  await expect(resolve('smok')).rejects.toThrow("did you mean 'smoke'?");
});

async function configFlag(config: object): Promise<string> {
  const path = join(project, 'other.json');
  await writeFile(path, JSON.stringify(config));
  return `--config ${path}`;
}

const nightly = { workload: 'set', system: './other.mjs', environment: 'sim', rate: 7 };

it.each([
  ['', 'set'],
  ['nightly ', 'set'],
  ['counter ', 'counter'],
  ['--system ../other.mjs ', 'set'],
])('test %s--config FILE takes the test of that file, even of a fallback', async (words, workload) => {
  const flag = await configFlag({ fallback: true, tests: { nightly } });
  expect(await resolve(words + flag)).toMatchObject({ workload, system: '../other.mjs', rate: 7 });
});

it('with --config, a workload takes the test that includes it', async () => {
  const flag = await configFlag({ tests: { nightly, quick: { ...nightly, workload: 'counter', rate: 9 } } });
  expect(await resolve(`counter ${flag}`)).toMatchObject({ workload: 'counter', rate: 9 });
  await expect(resolve(flag)).rejects.toThrow(`run all with: faultline gate ${flag}`);
});

it('--config needs a file that exists', async () => {
  await expect(resolve('register -c none.mjs')).rejects.toThrow('--config: none.mjs does not exist');
});
