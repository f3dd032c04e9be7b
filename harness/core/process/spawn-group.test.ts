import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { spawnGroup } from './spawn-group.ts';

afterEach(() => vi.unstubAllEnvs());

test('binaries in /usr/sbin are found for non-root users', async () => {
  vi.stubEnv('PATH', '/usr/bin:/bin');
  const directory = await mkdtemp(join(tmpdir(), 'faultline-spawn-'));
  const logFile = join(directory, 'log.txt');
  const argv = ['sh', '-c', 'echo "$PATH"'];
  const leader = await spawnGroup({ argv, env: {}, workingDirectory: directory, logFile, talk: 'none' });
  expect(await leader.ended).toEqual({ code: 0, signal: null });
  expect(await readFile(logFile, 'utf8')).toBe('/usr/bin:/bin:/usr/sbin:/sbin\n');
  await rm(directory, { recursive: true });
});
