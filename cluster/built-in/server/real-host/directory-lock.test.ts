import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { identityOf } from '../../../../harness/core/process/os-process.ts';
import { lockDirectory } from './directory-lock.ts';

test('a data directory has one user, until that ends in any way', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-lock-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const lock = lockDirectory(directory);
  expect(() => lockDirectory(directory)).toThrow(
    `${directory}: process ${process.pid} uses this data directory`,
  );
  lock.release();
  expect(await readdir(directory)).toEqual([]);

  const other = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)']);
  await once(other, 'spawn');
  const { pid = 0 } = other;
  lockDirectory(directory);
  const file = join(directory, 'lock');
  const { boot } = JSON.parse(await readFile(file, 'utf8'));
  const holder = { pid, startedAt: identityOf(pid)?.startedAt, boot };
  await writeFile(file, JSON.stringify(holder));
  expect(() => lockDirectory(directory)).toThrow(`process ${pid} uses this data directory`);
  const exit = once(other, 'exit');
  other.kill('SIGKILL');
  await exit;
  lockDirectory(directory).release();
  for (const former of [
    '',
    JSON.stringify({ ...holder, pid: process.ppid, startedAt: 'long ago' }),
    JSON.stringify({ ...holder, boot: 'x' }),
  ]) {
    await writeFile(file, former);
    lockDirectory(directory).release();
  }
});
