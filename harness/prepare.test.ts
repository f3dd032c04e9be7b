// `npx faultline` in the repository: npm prepares the directory as a package first, and with npm 10 every time.

import { copyFile, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterEach, beforeEach, expect, it } from 'vitest';

const root = fileURLToPath(new URL('..', import.meta.url));
let directory: string;

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'faultline-prepare-'));
  const { scripts } = JSON.parse(await readFile(join(root, 'package.json'), 'utf8')) as {
    scripts: { prepare: string };
  };
  const manifest = {
    name: 'faultline',
    version: '0.0.0',
    bin: 'dist/main.js',
    scripts: { prepare: scripts.prepare, build: 'node build.js' },
  };
  await mkdir(join(directory, '.ci'));
  await mkdir(join(directory, 'dist/reports'), { recursive: true });
  await copyFile(join(root, '.ci/prepare.mjs'), join(directory, '.ci/prepare.mjs'));
  await writeFile(join(directory, 'package.json'), JSON.stringify(manifest));
  await writeFile(join(directory, 'main.ts'), '');
  await writeFile(join(directory, 'build.js'), "require('fs').writeFileSync('dist/built', '')");
  await writeFile(join(directory, 'dist/main.js'), "#!/usr/bin/env node\nconsole.log('started')\n", {
    mode: 0o755,
  });
  await writeFile(join(directory, 'dist/gone.js'), '');
});

afterEach(() => rm(directory, { recursive: true, force: true }));

/** As a user types it, with a cache that knows nothing of this directory, and without a network. */
async function npm(...words: readonly string[]): Promise<string> {
  const env = {
    npm_config_cache: join(directory, 'cache'),
    npm_config_offline: 'true',
    npm_command: undefined,
  };
  return (await execa('npm', words, { cwd: directory, env })).stdout;
}

const dist = async () => (await readdir(join(directory, 'dist'))).toSorted();

it('starts what is built, and leaves it to the runs that use it', async () => {
  await writeFile(join(directory, 'dist/reports/client.js'), '');
  const before = await dist();
  expect(await npm('exec', 'faultline')).toBe('started');
  expect(await dist()).toEqual(before);
}, 120_000);

it('builds what is not', async () => {
  expect(await npm('exec', 'faultline')).toBe('started');
  expect(await dist()).toContain('built');
}, 120_000);

it('builds after an installation, in place, and removes what has no source any more', async () => {
  await writeFile(join(directory, 'dist/reports/client.js'), '');
  await npm('install');
  expect(await dist()).toEqual(['built', 'main.js', 'reports']);
  expect(await readdir(join(directory, 'dist/reports'))).toEqual(['client.js']);
}, 120_000);
