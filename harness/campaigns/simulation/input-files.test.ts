import { cp, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { changedFiles, type PlacedRun, recordInputs } from './input-files.ts';

let root: string;
beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), 'faultline-inputs-'));
  await mkdir(join(root, 'ci'));
  for (const name of ['schema', 'late.dat', 'unused.py']) await writeFile(join(root, 'ci', name), name);
  await cp(join(root, 'ci'), join(root, 'laptop'), { recursive: true });
});
afterEach(() => rm(root, { recursive: true, force: true }));

async function runIn(checkout: string, opened: readonly string[]): Promise<PlacedRun> {
  const project = join(root, checkout);
  const path = await mkdtemp(join(root, 'run-'));
  const inputs = { named: [], commandWords: [], variables: {} };
  await recordInputs(path, { ...inputs, opened: opened.map((name) => join(project, name)) });
  return { path, project, directory: project };
}

it('names the opened files that are different in another checkout, and no others', async () => {
  const recorded = await runIn('ci', ['schema', 'late.dat', 'optional.ini', 'never.ini']);
  for (const name of ['schema', 'unused.py', 'optional.ini'])
    await writeFile(join(root, 'laptop', name), 'new');
  // The replay ends before it opens late.dat.
  expect(await changedFiles(recorded, await runIn('laptop', ['schema']))).toEqual([
    'schema',
    'optional.ini (new)',
  ]);
});
