import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { parseArgs } from '../../plan/flags/parse-args.ts';
import { type TestArguments, testSyntax } from '../../plan/flags/test-options.ts';
import { commandDirectory, runIn } from '../end-to-end/tool-in-process.fixture.ts';
import { resolveNamedTest } from './named-test.ts';

const adapter = "export default { name: 'mine', start: () => ['true'], read() {}, write() {} };";
const config = (content: object) => ({
  'mine.mjs': adapter,
  'faultline.config.json': JSON.stringify(content),
});
const oneTest = config({ tests: { store: { system: './mine.mjs', nodes: 3 } } });
const onlyFuzz = config({ fuzz: { system: './mine.mjs', nodes: 1 } });

async function project(files: Readonly<Record<string, string>>) {
  const directory = await commandDirectory();
  onTestFinished(async () => {
    vi.restoreAllMocks();
    await directory[Symbol.asyncDispose]();
  });
  for (const [name, text] of Object.entries(files)) await writeFile(join(directory.path, name), text);
  return directory;
}

async function resolved(
  files: Readonly<Record<string, string>>,
  ...argv: readonly string[]
): Promise<TestArguments> {
  const before = process.cwd();
  process.chdir((await project(files)).path);
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  try {
    return await resolveNamedTest(parseArgs(testSyntax, argv), ['test', ...argv]);
  } finally {
    process.chdir(before);
  }
}

it.each([
  ['the only test', oneTest, { system: './mine.mjs', nodes: '3' }],
  ['the fuzzed system', onlyFuzz, { system: './mine.mjs', nodes: '1' }],
  ['store.mjs', { 'store.mjs': adapter }, { system: './store.mjs' }],
])('test without a name runs %s', async (_, files, expected) => {
  expect(await resolved(files)).toMatchObject({ workload: 'register', ...expected });
});

it('test without a name does not guess among several tests, or without a project', async () => {
  await expect(resolved(config({ tests: { a: {}, b: {} } }))).rejects.toThrow('name one of a, b');
  await expect(resolved({})).rejects.toThrow('there is no project here');
});

it.each([
  ['a configured store', oneTest, './mine.mjs'],
  ['a fallback', config({ fallback: true, tests: { store: { system: './mine.mjs' } } }), './mine.mjs'],
  ['store.mjs', { 'store.mjs': adapter, 'other.mjs': adapter }, './store.mjs'],
  [
    'tests without a system',
    { 'store.mjs': adapter, 'faultline.config.json': '{"tests":{"a":{}}}' },
    './store.mjs',
  ],
  ['no store', { 'store.mjs': 'export const cart = [];' }, undefined],
])('with %s, a command without a system tests the same one', async (_, files, system) => {
  const directory = await project(files);
  const tested = async (...argv: string[]) => {
    const { stdout, exitCode } = await directory.start(...argv, '--dry-run');
    expect(exitCode).toBe(0);
    const commands = stdout.split('\n').filter((line) => line.startsWith('faultline'));
    return [...new Set(commands.map((line) => /--system (\S+)/.exec(line)?.[1]))];
  };
  for (const command of [
    ['test', 'register'],
    ['gate', 'register', '--fuzz', '1m'],
  ]) {
    expect(await tested(...command)).toEqual([system]);
    expect(await tested(...command, '--system', 'register')).toEqual(['register']);
  }
});

it.each([
  [
    { 'mine.mjs': adapter },
    './mine.mjs looks like an adapter; add --system ./mine.mjs, or add --system register',
  ],
  [
    config({ tests: { a: { system: ['./mine.mjs', 'etcd'] } } }),
    'names ./mine.mjs, etcd; add --system ./mine.mjs',
  ],
  [config({ tests: { a: { bin: 'node a.js' } } }), 'tests Maelstrom nodes'],
])('a command does not guess which store is meant', async (files, message) => {
  await expect(resolved(files, 'register')).rejects.toThrow(message);
  expect(await resolved(files, 'register', '--mutant', 'dirty-read')).not.toHaveProperty(
    'system',
    expect.anything(),
  );
  const directory = await project(files);
  for (const command of ['fuzz', 'scorecard'])
    expect((await directory.start(command)).stderr).toContain(message);
});

it.each([
  ['a test', oneTest, 3],
  ['a campaign', onlyFuzz, 1],
])('gate register tests the system of %s', async (_, files, nodes) => {
  const { stdout } = await (await project(files)).start('gate', 'register', '--dry-run');
  expect(stdout).toMatch(/^[^\n]*test register [^\n]*--system \.\/mine\.mjs[^\n]*\n?$/);
  expect(stdout).toContain(`--nodes ${nodes}`);
});

it('a workload selects the tests that include it', async () => {
  const tests = { a: { workload: ['register', 'set'], nodes: 3 }, b: { workload: 'counter', nodes: 5 } };
  const { stdout } = await (await project(config({ tests }))).start(
    'gate',
    'set',
    '--system',
    'register',
    '--dry-run',
  );
  expect(stdout.trim().split('\n')).toEqual([expect.stringMatching(/test set .*--nodes 3/)]);
});

it("a setting for one of a test's environments is left out in the others", async () => {
  const test = { system: 'register', workload: 'register', nodeMemoryMiB: 200 };
  const both = await project(config({ tests: { a: { ...test, environment: ['sim', 'docker'] } } }));
  const { stdout } = await both.start('gate', '--dry-run');
  expect(
    stdout
      .trim()
      .split('\n')
      .map((line) => line.includes('--node-memory')),
  ).toEqual([false, true]);
  expect((await both.start('test', 'a', '--env', 'local', '--dry-run')).exitCode).toBe(0);
  const neither = await project(config({ tests: { a: test } }));
  expect((await neither.start('gate', '--dry-run')).stderr).toContain('--node-memory is for --env docker');
});

it("a subdirectory of a project does not test the built-in register in place of the project's store", async () => {
  const { path } = await project({ 'store.mjs': adapter, 'package.json': '{}' });
  await mkdir(join(path, 'src'));
  const { stderr } = await runIn(join(path, 'src'), ['gate', 'register', '--dry-run']);
  expect(stderr).toContain('add --system ../store.mjs');
});
