import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { parseArgs } from '../../plan/flags/parse-args.ts';
import { type TestArguments, testSyntax } from '../../plan/flags/test-options.ts';
import { commandDirectory } from '../end-to-end/tool-in-process.fixture.ts';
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
): Promise<TestArguments & { readonly notes: string }> {
  const before = process.cwd();
  process.chdir((await project(files)).path);
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  write.mockClear();
  try {
    const args = await resolveNamedTest(parseArgs(testSyntax, argv), ['test', ...argv]);
    return { ...args, notes: write.mock.calls.map(([text]) => String(text)).join('') };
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

it('test register keeps its meaning beside an adapter, and warns', async () => {
  const { system, notes } = await resolved(oneTest, 'register');
  expect(system).toBeUndefined();
  expect(notes).toContain("tests Faultline's built-in register, not ./mine.mjs");
  expect((await resolved(oneTest, 'register', '--system', 'register')).notes).toBe('');
  expect((await resolved({ 'faultline.config.json': '{' }, 'register')).notes).toBe('');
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
  const { stdout } = await (await project(config({ tests }))).start('gate', 'set', '--dry-run');
  expect(stdout.trim().split('\n')).toEqual([expect.stringMatching(/test set .*--nodes 3/)]);
});
