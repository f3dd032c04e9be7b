// A maintainer works in a copy of this checkout: prepares a release, edits the register, and runs commands without
// building.

import { existsSync } from 'node:fs';
import { appendFile, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { root } from './documents.fixture.ts';

const copied =
  '.ci dist harness cluster checkers workloads reports docker docs README.md package.json package-lock.json tsconfig.json';
const source = 'cluster/built-in/state-machine/register.ts';
const original = await readFile(join(root, source), 'utf8');
const slow = { timeout: 600_000 };
let cwd: string;

const faultline = (line: string) =>
  execa(join(cwd, 'dist/harness/cli/main.js'), line.split(' '), { cwd, reject: false });
const edit = (addition: string) => writeFile(join(cwd, source), original + addition);

beforeAll(async () => {
  cwd = await mkdtemp(join(tmpdir(), 'faultline-checkout-'));
  await execa('cp', ['-R', ...copied.split(' '), cwd], { cwd: root });
  await symlink(join(root, 'node_modules'), join(cwd, 'node_modules'));
});

afterAll(() => rm(cwd, { recursive: true, force: true }));

it('replaces the kept examples with those of the manual and of init', slow, async () => {
  const kept = join(cwd, 'harness/repository/manual-examples/testdata');
  const unused = join(kept, 'files/unused.mjs');
  await writeFile(unused, '');
  await writeFile(join(kept, 'examples.json'), '[]');
  await execa('node', ['.ci/keep-examples.mjs'], { cwd });
  expect(existsSync(unused)).toBe(false);
  const sources = JSON.parse(await readFile(join(kept, 'examples.json'), 'utf8')).map(
    (each: { source: string }) => each.source,
  );
  expect(sources).toContain('faultline init --object register');
  expect(sources).toContainEqual(expect.stringMatching(/^docs\/adapters\.md/));
});

it('runs nothing if the build fails, and says where', slow, async () => {
  await edit('const = 1;\n');
  const { exitCode, stdout, stderr } = await faultline('test register --env sim --json');
  expect({ exitCode, stdout }).toEqual({ exitCode: 3, stdout: '' });
  expect(stderr).toMatch(/^faultline: nothing was run, because the build .* failed:.*register\.ts:\d+/ms);
  expect(stderr).not.toMatch(/^\s+at /m);
});

it.each(['sim', 'local'])('tests an edit with --env %s, and locates its crash', slow, async (environment) => {
  await edit(`function slip(): never {
    throw new RangeError('a slip');
  }
  RegisterMap.prototype.read = () => slip();`);
  const location = `${source}:${original.split('\n').length + 1}`;
  const { exitCode, stdout } = await faultline(
    `test register --env ${environment} --nodes 1 --nemesis none --stop-on-crash --seed 1 --json`,
  );
  expect(exitCode).toBe(1);
  expect(JSON.parse(stdout).sentence).toContain(`in slip (${location})`);
  expect(stdout).toContain('"RangeError in slip (state-machine/register.ts)"');
  expect(await readFile(join(cwd, 'faultline-runs/latest/nodes/n1/log.txt'), 'utf8')).toContain(location);
});

it.each([
  ['an endless loop', 'for (;;) Math.random();'],
  ['an error unhandled', "void Promise.reject(new Error('a slip'));"],
])('blames the register, and not the harness, for %s', slow, async (words, statement) => {
  await edit(`RegisterMap.prototype.read = () => { ${statement} return {}; };`);
  const { exitCode, stdout } = await faultline(`fuzz --seeds 12 --corpus corpus-${words.length} --json`);
  expect(exitCode).toBe(1);
  expect(stdout).toContain(words);
  expect(stdout).toContain(`${source}:${original.split('\n').length}`);
});

it('blames the register for a crash before it has served', { ...slow, tags: 'sample' }, async () => {
  await edit("RegisterMap.prototype.hash = () => { throw new RangeError('a slip'); };");
  const { exitCode, stdout } = await faultline('test register --nodes 1 --nemesis none --seed 1 --json');
  expect(exitCode).toBe(1);
  expect(JSON.parse(stdout).sentence).toContain(source);
});

it('convicts a simulated node that never yields', slow, async () => {
  await edit('RegisterMap.prototype.read = () => { for (;;) Math.random(); };');
  const { exitCode, stdout } = await faultline('test register --env sim --seed 1 --json');
  expect(exitCode).toBe(1);
  const { verdict, sentence, report } = JSON.parse(stdout);
  expect(sentence).toMatch(/^INVALID: .*register\.ts:\d+ \(called from .* by an endless loop/);
  expect([verdict, existsSync(report)]).toEqual(['violation', true]);
  expect(stdout).toContain('"name": "a node stopped the simulation"');
});

it('says at once that its gate needs Docker, and names a command that needs none', slow, async () => {
  const env = { DOCKER_HOST: `unix://${cwd}/no-engine.sock` };
  const gate = (...flags: string[]) =>
    execa(process.execPath, ['.ci/gate.mjs', ...flags], { cwd, env, reject: false });
  const { exitCode, stderr } = await gate();
  expect(exitCode).toBe(3);
  const [, flags = ''] = /needs Docker.*npm run gate -- (.+)$/s.exec(stderr) ?? [];
  expect((await gate('--dry-run')).stdout).toMatch(/--env docker.*partition,kill,clock.*faultline fuzz/s);
  const rest = await gate(...flags.split(' '), '--dry-run');
  expect(rest.stdout).toContain('faultline fuzz');
  expect(rest.stdout).not.toContain('docker');
});

it('refuses a program that loaded an older build, and builds for its next start', slow, async () => {
  await edit('');
  const simulator = 'harness/simulator';
  const binary = join(cwd, 'dist', simulator, 'faultline-simulator');
  await writeFile(binary, '');
  await appendFile(join(cwd, simulator, 'native/main.c'), '// An edit.\n');
  const script = `import { assertLinearizable, run } from 'faultline';
    assertLinearizable(await run({ workload: 'register', environment: 'sim', nemesis: [], timeLimitMs: 3000, seed: 1 }));`;
  const program = () => execa(process.execPath, ['--input-type=module', '--eval', script], { cwd });
  await expect(program()).rejects.toThrow('start the program again');
  expect((await program()).stderr).not.toContain('Building');
  expect(existsSync(binary)).toBe(false);
  expect(await readFile(join(cwd, 'dist', simulator, 'sources/main.c'), 'utf8')).toContain('// An edit.');
});
