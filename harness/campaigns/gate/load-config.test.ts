import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { findConfig } from './load-config.ts';

it('finds a configuration in a parent directory, but not inside a results directory', async () => {
  const place = await mkdtemp(join(tmpdir(), 'faultline-config-'));
  onTestFinished(() => rm(place, { recursive: true }));
  const run = join(place, 'faultline-runs', 'register', '2026');
  await mkdir(join(run, 'nodes'), { recursive: true });
  await writeFile(join(place, 'faultline.config.json'), '{}');
  await writeFile(join(run, 'run.json'), '{}');
  expect(findConfig(run)).toBe(join(place, 'faultline.config.json'));
  const sent = join(run, 'nodes', 'faultline.config.mjs');
  await writeFile(sent, '');
  expect(() => findConfig(join(run, 'nodes'))).toThrow(
    `${sent}: is inside the results directory ${run}; to use it`,
  );
});
