// What npm builds for each of its commands. `npx faultline` in the repository prepares the directory too, and with npm 10 every time.

import { copyFile, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { root } from './documents.fixture.ts';

let directory: string;

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'faultline-prepare-'));
  const { scripts } = JSON.parse(await readFile(join(root, 'package.json'), 'utf8'));
  const manifest = {
    name: 'faultline',
    version: '0.0.0',
    bin: 'dist/main.js',
    scripts: { prepare: scripts.prepare },
  };
  await mkdir(join(directory, '.ci'));
  await mkdir(join(directory, 'dist'));
  await copyFile(join(root, '.ci/prepare.mjs'), join(directory, '.ci/prepare.mjs'));
  await writeFile(join(directory, 'package.json'), JSON.stringify(manifest));
  await writeFile(
    join(directory, '.ci/build.mjs'),
    "(await import('node:fs')).writeFileSync('flags', process.argv.slice(2).join(' '))",
  );
  await writeFile(join(directory, 'dist/main.js'), "#!/usr/bin/env node\nconsole.log('started')\n", {
    mode: 0o755,
  });
});

afterEach(() => rm(directory, { recursive: true, force: true }));

/** As a user types it, with a cache that knows nothing of this directory, and without a network. */
async function npm(...words: readonly string[]): Promise<string> {
  const env = {
    npm_config_cache: join(directory, 'cache'),
    npm_config_offline: 'true',
    npm_command: undefined,
    INIT_CWD: undefined,
  };
  return (await execa('npm', words, { cwd: directory, env })).stdout;
}

const buildFlags = () => readFile(join(directory, 'flags'), 'utf8').catch(() => 'not built');

it('starts what is built, and leaves later builds to the command', async () => {
  await writeFile(join(directory, 'dist/inputs.stamp'), '');
  expect(await npm('exec', 'faultline')).toBe('started');
  expect(await buildFlags()).toBe('not built');
});

it('builds what is not', async () => {
  expect(await npm('exec', 'faultline')).toBe('started');
  expect(await buildFlags()).toBe('--types --lazy');
});

it.each([
  ['install', '--types --lazy'],
  ['pack', '--types --cross'],
])('npm %s builds with %s', async (command, flags) => {
  await writeFile(join(directory, 'dist/inputs.stamp'), '');
  await npm(command);
  expect(await buildFlags()).toBe(flags);
});

it('compiles the simulator for an installation from git', async () => {
  const env = { npm_command: 'install', INIT_CWD: join(tmpdir(), 'project') };
  await execa(process.execPath, ['.ci/prepare.mjs'], { cwd: directory, env });
  expect(await buildFlags()).toBe('--types');
});
