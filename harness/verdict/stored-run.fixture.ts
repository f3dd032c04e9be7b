// The run directories in testdata/. The `command` in each run.json says how the run was made.

import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { onTestFinished } from 'vitest';
import { checkRunDirectory } from '../check/check-run-directory.ts';
import type { TestRun } from '../run-directory/finished-run.ts';

/** Copies a run whose history is compressed into a directory that is removed after the test. */
export async function unpackRun(name: string): Promise<string> {
  const copy = await mkdtemp(join(tmpdir(), 'faultline-facts-'));
  onTestFinished(() => rm(copy, { recursive: true }));
  const stored = join(import.meta.dirname, 'testdata', name);
  await cp(join(stored, 'run.json'), join(copy, 'run.json'));
  await writeFile(join(copy, 'history.jsonl'), gunzipSync(await readFile(join(stored, 'history.jsonl.gz'))));
  return copy;
}

export function checkStoredRun(directory: string): Promise<TestRun> {
  return checkRunDirectory(directory, { read: {}, timeMs: 60_000, memoryBytes: 2 ** 30 }, { note: () => {} });
}
