// A run directory with recorded facts, as it was first written. It must keep its verdict.

import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { checkRunDirectory } from '../../check/check-run-directory.ts';

const stored = join(import.meta.dirname, 'testdata/excused-run');

async function verdictOf(directory: string) {
  const options = { read: {}, timeMs: 60_000, memoryBytes: 2 ** 30 };
  return (await checkRunDirectory(directory, options, { note: () => {} })).verdict;
}

it('excuses the exits of a supervised node whose database was killed, and lists them', async () => {
  const { conclusion, excused } = await verdictOf(stored);
  expect(conclusion).toBe('valid');
  expect(JSON.stringify(excused)).toContain('kill on db');
});

it('judges the facts again instead of repeating the stored verdict', async () => {
  const copy = await mkdtemp(join(tmpdir(), 'faultline-facts-'));
  onTestFinished(() => rm(copy, { recursive: true }));
  await cp(stored, copy, { recursive: true });
  const text = await readFile(join(copy, 'run.json'), 'utf8');
  await writeFile(join(copy, 'run.json'), text.replaceAll('"isSupervised": true', '"conditions": []'));
  expect((await verdictOf(copy)).conclusion).toBe('violation');
});
