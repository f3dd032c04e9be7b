import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { planConfig } from '../plan-config.ts';

it('suggests an adapter file whose extension is missing, unless a built-in system has the name', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-system-file-'));
  const previous = process.cwd();
  process.chdir(directory);
  onTestFinished(async () => {
    process.chdir(previous);
    await rm(directory, { recursive: true });
  });
  const plan = (system: string) => planConfig({ workload: 'register', system });
  await expect(plan('store')).rejects.toThrow("--system: unknown 'store'");
  for (const file of ['store.mjs', 'register.mjs']) await writeFile(file, '');
  await expect(plan('store')).rejects.toThrow('did you mean --system ./store.mjs?');
  expect((await plan('register')).plan.system.isBuiltIn).toBe(true);
});
