import { link, lstat, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { needsLinux } from '../../core/needs-linux.fixture.ts';
import { parseArgs } from '../../plan/flags/parse-args.ts';
import { storeOfConfig } from '../../templates/config-file.ts';
import { initSyntax } from '../commands.ts';
import { initCommand } from '../init-command.ts';
import { configPath } from './project-config.ts';
import { lockPath, lockProject, writeProjectFile } from './safe-writes.ts';

beforeEach(async () => {
  const [before, project] = [process.cwd(), await mkdtemp(join(tmpdir(), 'faultline-init-'))];
  process.chdir(project);
  return async () => {
    process.chdir(before);
    await rm(project, { recursive: true });
  };
});

it('of several inits at once, one writes the configuration, and the others say that it lacks their adapter', async () => {
  using stdout = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  using stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const names = ['redis-sentinel', 'etcd-lock', 'nats', 'postgres', 'redis'];
  await Promise.all(names.map((name) => initCommand(parseArgs(initSyntax, [name]))));
  expect(stdout.mock.calls.filter(([line]) => line === `Written: ${configPath}\n`)).toHaveLength(1);
  const gated = storeOfConfig(await readFile(configPath, 'utf8'))?.system;
  const ungated = stderr.mock.calls.map(([line]) => /does not name\s(\S+),/.exec(String(line))?.[1]);
  expect([gated, ...ungated].map(String).sort()).toEqual(names.map((name) => `./${name}.mjs`).sort());
  expect((await readdir('.')).sort()).toEqual([configPath, ...names.map((name) => `${name}.mjs`)].sort());
});

it('a lock that stays is named in the error', async () => {
  await using _ = await lockProject();
  await expect(lockProject(0)).rejects.toThrow(`rmdir ${lockPath}`);
});

it('a file is overwritten through its symlink', async () => {
  await writeFile('shared.mjs', 'old');
  await symlink('shared.mjs', configPath);
  await writeProjectFile(configPath, 'new');
  expect((await lstat(configPath)).isSymbolicLink()).toBe(true);
  expect(await readFile('shared.mjs', 'utf8')).toBe('new');
});

it('a symlink to a file that is still missing creates that file', async () => {
  await symlink('shared.mjs', configPath);
  await writeProjectFile(configPath, 'new');
  expect(await readFile('shared.mjs', 'utf8')).toBe('new');
});

it('an overwritten file keeps its mode and its other links', async () => {
  await writeFile(configPath, 'old', { mode: 0o600 });
  await link(configPath, 'other.mjs');
  await writeProjectFile(configPath, 'new');
  expect((await lstat(configPath)).mode & 0o777).toBe(0o600);
  expect(await readFile('other.mjs', 'utf8')).toBe('new');
});

it('a directory in which no lock can be made is used without one', async (context) => {
  needsLinux(context, 'a directory that refuses root too');
  process.chdir('/proc');
  await expect(lockProject(0)).resolves.toBeDefined();
});
