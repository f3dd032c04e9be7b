import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';
import { keptDirectories, refuseLostFile, rejectLostProcess } from './kept-directories.ts';

it('a project in /tmp is kept as a whole, once', async () => {
  const project = await mkdtemp('/tmp/faultline-kept-');
  await mkdir(join(project, 'stores/mine'), { recursive: true });
  expect(
    keptDirectories([
      join(project, 'stores/mine'),
      join(project, 'bin'),
      '/home/me/store',
      '/tmp',
      '/tmp/gone',
    ]),
  ).toEqual([`/tmp/${basename(project)}`]);
  await rm(project, { recursive: true });
});

it('a file that no machine would have is refused', () => {
  expect(() => refuseLostFile('./store.mjs', '/tmp')).toThrow(/directly in \/tmp/);
  refuseLostFile('./store.mjs', '/tmp/mine');
  refuseLostFile('./store.mjs', '/srv');
  expect(() => rejectLostProcess('/tmp/gone/server')).toThrow(/only the adapter's project/);
  rejectLostProcess('/usr/bin/gone');
});
