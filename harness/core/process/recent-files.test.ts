import { mkdir, mkdtemp, rm, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { needsLinux } from '../needs-linux.fixture.ts';
import { parseRecentFiles, recentFilesScript } from './recent-files.ts';

it('finds the non-empty files that were changed recently', async (context) => {
  needsLinux(context, '/dev/shm');
  const root = await mkdtemp(join(tmpdir(), "faultline it's-"));
  try {
    await mkdir(join(root, 'data'));
    for (const name of ['new | file', 'old', 'future', 'data/skipped'])
      await writeFile(join(root, name), 'x');
    await writeFile(join(root, 'empty'), '');
    const withinMs = 600_000;
    const before = new Date(Date.now() - withinMs - 1000);
    await utimes(join(root, 'old'), before, before);
    const tomorrow = new Date(Date.now() + 86_400_000);
    await utimes(join(root, 'future'), tomorrow, tomorrow);
    const script = recentFilesScript({ roots: [root, '/no/such'], skipped: [join(root, 'data')], withinMs });
    const { stdout } = await execa('sh', ['-c', script], { env: { TZ: 'XYZ-5:30' } });
    expect(parseRecentFiles(stdout, withinMs)).toEqual([join(root, 'new | file')]);
  } finally {
    await rm(root, { recursive: true });
  }
});

it('does not take a failed search for an empty one', () => {
  expect(() => parseRecentFiles('sh: stat: not found', 1000)).toThrow('stat: not found');
});
