import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { isRunPath, readTrial, saveShrunk } from './corpus.ts';
import type { Shrunk } from './register/shrink/shrink.ts';

it('a shrunk scenario is saved beside its trial and can be read back', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-corpus-'));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  const shrunk: Shrunk = {
    trial: {
      seed: 1,
      nodes: 3,
      concurrency: 3,
      rate: 50,
      timeLimitMs: 1_000,
      nemesis: [],
      nemesisIntervalMs: 400,
      values: 'unique',
      opsPerKey: 10,
      opTimeoutMs: 300,
      world: 'calm',
      leases: 'all',
    },
    scenario: { nodes: ['n1'], concurrency: 1, seed: 1, world: 'calm', calls: [] },
    finding: { kind: 'violation', summary: 'a stale read' },
    digest: 'abc',
    happened: ['n1 crashes'],
  };
  const path = await saveShrunk(join(directory, 'x.json'), shrunk);
  expect(path).toBe(join(directory, 'x.shrunk.json'));
  const { trial, scenario, finding, digest } = shrunk;
  expect(await readTrial(path)).toMatchObject({ trial, scenario, finding, digest });
  expect(await isRunPath(path)).toBe(false);
  await expect(isRunPath(directory)).rejects.toThrow(
    `is a directory of trials; pass one of them, such as ${path}`,
  );
});
