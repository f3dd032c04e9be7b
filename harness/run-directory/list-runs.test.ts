import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { listMinimizedRuns } from './list-runs.ts';

it('of the reruns of why, only the one with the cause is listed', async () => {
  const root = await mkdtemp(join(tmpdir(), 'faultline-list-'));
  onTestFinished(() => rm(root, { recursive: true, force: true }));
  expect(await listMinimizedRuns(root)).toEqual([]);
  for (const rerun of ['why/1/run-1/1', 'why/1/run-2/1']) {
    await mkdir(join(root, rerun), { recursive: true });
    await writeFile(join(root, rerun, 'run.json'), '{"verdict":{"conclusion":"violation"}}');
  }
  await writeFile(join(root, 'why/1/run-2/1/explanation.json'), '{}');
  expect(await listMinimizedRuns(root)).toMatchObject([{ id: 'why/1/run-2/1', conclusion: 'violation' }]);
});
