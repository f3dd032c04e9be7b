import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { systems } from '../../../cluster/systems/registry.ts';
import { findAdapters } from '../../campaigns/gate/find-adapters.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { root } from '../../repository/documents.fixture.ts';
import { commandDirectory } from '../end-to-end/tool-in-process.fixture.ts';
import { configPath, refuseOwnRegister, storeForWorkflow } from './project-config.ts';

const adapter = "export default { name: 'mine', start: () => ['true'], read() {}, write() {} };";

async function project(files: Readonly<Record<string, string>> = {}) {
  const directory = await commandDirectory();
  onTestFinished(async () => directory[Symbol.asyncDispose]());
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(directory.path, name)), { recursive: true });
    await writeFile(join(directory.path, name), text);
  }
  const config = join(directory.path, configPath);
  return { config, run: (line: string) => directory.start(...line.split(' ')) };
}

it.each([
  [['etcd'], {}, './etcd.mjs'],
  [['hashicorp-raft'], {}, './hashicorp-raft/store.mjs'],
  [['etcd', '--ci github'], {}, './etcd.mjs'],
  [['--ci github', 'etcd'], {}, './etcd.mjs'],
  [['--ci github', '--object set'], {}, './store.mjs'],
  [['etcd', '--object set'], {}, './store.mjs'],
  [['etcd', 'redis', '--ci github --system ./redis.mjs'], {}, './redis.mjs'],
  [['etcd', '--ci github'], { 'store.mjs': adapter }, './store.mjs'],
  [['--ci github'], { 'test/mine.mjs': adapter, 'store.mjs': 'export default {};' }, './test/mine.mjs'],
])('init %j configures the store', async (steps, files, system) => {
  const { run, config } = await project(files);
  for (const step of steps) expect((await run(`init ${step}`)).exitCode).toBe(0);
  expect(await readFile(config, 'utf8')).toContain(`system: "${system}"`);
});

it('init --ci does not guess among several adapters', async () => {
  const { run } = await project({ 'a.mjs': adapter, 'b.mjs': adapter });
  const { exitCode, stderr } = await run('init --ci github');
  expect(stderr).toContain('several adapters (./a.mjs, ./b.mjs)');
  expect(exitCode).toBe(exitCodes.usage);
});

it.each(systems.map(({ name }) => name))('init --ci --system %s gates that bundled system', async (name) => {
  const { run } = await project();
  const written = await run(`init --ci github --system ${name}`);
  expect(written.exitCode, written.stderr).toBe(0);
  expect(written.stderr).not.toContain('warning');
  const planned = await run('gate --dry-run');
  expect(planned.exitCode, planned.stderr).toBe(0);
  expect(planned.stdout).toContain(name);
});

it.each([
  ['mariadb-locks', 'bank'],
  ['postgres-serializable', 'append'],
])('the gate of %s runs %s on one node, which is what the system guarantees', async (name, workload) => {
  expect((await storeForWorkflow(name, false)).bundled).toEqual({ workload, nodes: 1 });
});

it.each([
  ['regster', /unknown 'regster'.*register/],
  ['./register', /does not exist/],
])('init --ci refuses --system %s', async (name, message) => {
  const { run } = await project();
  const { exitCode, stdout, stderr } = await run(`init --ci github --system ${name}`);
  expect(stderr).toMatch(message);
  expect([exitCode, stdout]).toEqual([exitCodes.usage, '']);
});

it("Faultline's repository has no adapter among its sources, and refers to its own gate", async () => {
  expect(process.cwd()).toBe(resolve(root));
  expect(findAdapters().filter((path) => /^\.\/(?:cluster|docs|harness)\//.test(path))).toEqual([]);
  const register = await storeForWorkflow('register', false);
  expect(() => refuseOwnRegister(register)).toThrow('"npm run gate"');
  expect(() => refuseOwnRegister({ system: './store.mjs' })).not.toThrow();
});

it('a gate of the built-in register is called that, and is refused once the project has an adapter', async () => {
  const { run, config } = await project();
  expect((await run('init --ci github')).stderr).toContain("gates Faultline's built-in register");
  expect(await readFile(config, 'utf8')).toMatch(/^\/\/ This gate tests Faultline's built-in register/);
  await writeFile(join(dirname(config), 'mine.mjs'), adapter);
  expect((await run('gate --fuzz none --dry-run')).stderr).toMatch(
    /cannot tell .* add --system \.\/mine\.mjs/,
  );
});

it('an edited configuration stays, with a warning', async () => {
  const { run, config } = await project();
  await run('init --ci github');
  const edited = (await readFile(config, 'utf8')).replace('1..2', '1..9');
  await writeFile(config, edited);
  expect((await run('init etcd --force')).stderr).toContain('does not name ./etcd.mjs');
  expect(await readFile(config, 'utf8')).toBe(edited);
});

it.each(['test --seed 1', 'gate'])(
  'the configuration of a copy does not change %s --system',
  async (command) => {
    const { run, config } = await project({ 'mine.mjs': adapter });
    await run('init etcd');
    const line = `${command} --system ./mine.mjs --dry-run`;
    const { stdout, exitCode } = await run(line);
    await rm(config);
    expect([stdout, exitCode]).toEqual([(await run(line)).stdout, 0]);
  },
);

it.each([
  ['gate register --system register', false],
  ['gate register', true],
  ['gate', true],
  ['gate store --seeds 1', true],
])('after init etcd, %s tests the copy: %s', async (command, testsCopy) => {
  const { run } = await project();
  await run('init etcd');
  const { stdout } = await run(`${command} --dry-run`);
  expect(stdout).toContain('faultline test register');
  expect(stdout.includes('--system ./etcd.mjs')).toBe(testsCopy);
});

it.each([
  ['etcd', '...etcd()'],
  ['etcd-lock-forever', '...etcd({ expires: false })'],
])('init %s copies that variant', async (name, call) => {
  const { config, run } = await project();
  await run(`init ${name}`);
  expect(await readFile(join(dirname(config), `${name}.mjs`), 'utf8')).toContain(call);
});
