import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { firstDifference, maskTrace, saveCalls } from './saved-calls.ts';

let directory: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'faultline-calls-'));
});
afterEach(() => rm(directory, { recursive: true, force: true }));

async function trace(name: string, ...lines: readonly string[]): Promise<string> {
  await writeFile(join(directory, name), lines.map((line) => `${line}\n`).join(''));
  return join(directory, name);
}

it('names the first call that differs from the saved ones', async () => {
  await saveCalls(await trace('before', '1 n1 read', '2 n2 write', '3 n1 read'), directory);
  expect(
    await firstDifference(directory, await trace('same', '1 n1 read', '2 n2 write', '3 n1 read')),
  ).toBeUndefined();
  expect(await firstDifference(directory, await trace('other', '1 n1 read', '2 n3 write', '3 n1 read'))).toBe(
    'recorded "2 n2 write", replayed "2 n3 write"',
  );
  expect(await firstDifference(directory, await trace('short', '1 n1 read'))).toBe(
    'recorded "2 n2 write", replayed "the end"',
  );
});

it('masks the texts of messages, and drops their HTTP headers', async () => {
  const file = await trace(
    'calls',
    '1 plum read',
    String.raw`2 text PUT /?t=plum HTTP/1.1\nAuthorization: Basic cGx1bQ==\n\nplum=1`,
    String.raw`3 text GET / HTTP/1.1\nCookie: cut-o`,
  );
  await saveCalls(file, directory);
  await maskTrace(file, (text) => text.replaceAll('plum', '***'));
  expect(await readFile(file, 'utf8')).toBe(String.raw`1 plum read
2 text PUT /?t=*** HTTP/1.1\n...\n\n***=1
3 text GET / HTTP/1.1\n...
`);
  expect(await firstDifference(directory, file)).toBeUndefined();
});
