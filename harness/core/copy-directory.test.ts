import { mkdir, mkdtemp, readdir, readFile, readlink, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it, onTestFinished } from 'vitest';
import { copyDirectory } from './copy-directory.ts';
import { needsLinux } from './needs-linux.fixture.ts';

it('copies files and links, but no pipes and no long runs of zeros', async (context) => {
  needsLinux(context, 'sparse files');
  const root = await mkdtemp(join(tmpdir(), 'faultline-copy-'));
  onTestFinished(() => rm(root, { recursive: true }));
  const [from, to] = [join(root, 'from', 'data'), join(root, 'to', 'data')];
  await mkdir(from, { recursive: true });
  const log = Buffer.alloc(8_000_001);
  log.write('first');
  log.write('across two chunks', 2 ** 22 - 5);
  await writeFile(join(from, 'log'), log, { mode: 0o600 });
  await writeFile(join(from, 'small'), 'text');
  await symlink('log', join(from, 'link'));
  await execa('mkfifo', [join(from, 'pipe')]);

  await copyDirectory(join(root, 'from'), join(root, 'to'));

  expect((await readdir(to)).toSorted()).toEqual(['link', 'log', 'small']);
  expect(await readFile(join(to, 'small'), 'utf8')).toBe('text');
  expect(await readlink(join(to, 'link'))).toBe('log');
  expect((await readFile(join(to, 'log'))).equals(log)).toBe(true);
  const { blocks, mode } = await stat(join(to, 'log'));
  expect(blocks * 512).toBeLessThan(log.length / 10);
  expect(mode & 0o777).toBe(0o600);
});
