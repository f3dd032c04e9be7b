import { createHash } from 'node:crypto';
import { appendFile, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';

const contents = Buffer.alloc(2 ** 23);
const hash = createHash('sha256').update(contents).digest('hex');

let root: string;
let binary: string;
beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), 'faultline-hashes-'));
  binary = join(root, 'binary');
  await writeFile(binary, contents);
  vi.stubEnv('XDG_STATE_HOME', root);
});
afterEach(async () => {
  vi.useRealTimers();
  vi.unstubAllEnvs();
  await rm(root, { recursive: true });
});

async function hashInNewCommand(ageMs = 60_000): Promise<string | undefined> {
  vi.setSystemTime((await stat(binary)).ctimeMs + ageMs);
  vi.resetModules();
  return (await import('./file-hash.ts')).hashOf(binary);
}

it('reuses the saved hash of a large file until the file changes', async () => {
  expect(await hashInNewCommand()).toBe(hash);
  const records = join(root, 'faultline/hashes');
  const record = join(records, ...(await readdir(records)));
  await writeFile(record, (await readFile(record, 'utf8')).replace(hash, 'saved'));
  expect(await hashInNewCommand()).toBe('saved');
  await appendFile(binary, 'more');
  expect(await hashInNewCommand()).toBe(createHash('sha256').update(contents).update('more').digest('hex'));
});

it('saves nothing for a file that has just changed', async () => {
  expect(await hashInNewCommand(100)).toBe(hash);
  expect(await readdir(root)).toEqual(['binary']);
});

it('needs no writable state directory', async () => {
  vi.stubEnv('XDG_STATE_HOME', binary);
  expect(await hashInNewCommand()).toBe(hash);
});
