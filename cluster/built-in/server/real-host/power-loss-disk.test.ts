// A layer that loses nothing would let every run pass. The tests of the storage use it on a disk in memory.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { scriptPath } from '../../../../harness/core/process/script-path.ts';
import { MemoryDisk } from '../storage/memory-disk.fixture.ts';
import { PowerLossDisk } from './power-loss-disk.ts';

test('SIGKILL loses unsynced writes, and only because of this layer', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-power-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const source = (name: string): string =>
    pathToFileURL(scriptPath(`cluster/built-in/server/real-host/${name}.ts`)).href;
  const program = join(directory, 'program.mjs');
  await writeFile(
    program,
    `import { PowerLossDisk } from ${JSON.stringify(source('power-loss-disk'))};
     import { realDisk } from ${JSON.stringify(source('real-disk'))};
     for (const [name, disk] of Object.entries({ lost: new PowerLossDisk(realDisk), kept: realDisk })) {
       const file = await disk.open(${JSON.stringify(directory)} + '/' + name);
       await file.write(Buffer.from('written'), 0);
       if ((await file.read()).toString() !== 'written') throw new Error('does not read its own writes');
       await disk.syncDirectory(${JSON.stringify(directory)});
     }
     console.log('through');
     setInterval(() => {}, 1000);`,
  );
  const child = spawn(process.execPath, [program], { stdio: ['ignore', 'pipe', 'inherit'] });
  const exit = once(child, 'exit');
  const [first] = await Promise.race([once(child.stdout, 'data'), exit]);
  expect(String(first)).toBe('through\n');
  child.kill('SIGKILL');
  await exit;
  expect((await readFile(join(directory, 'lost'))).toString()).toBe('');
  expect((await readFile(join(directory, 'kept'))).toString()).toBe('written');
});

test('names and contents are lost until they are synced, and are seen by the program at once', async () => {
  const durable = new MemoryDisk();
  durable.put('/d/a', Buffer.from('the old contents'));
  durable.put('/d/b', Buffer.from('other'));
  const disk = new PowerLossDisk(durable);
  const next = await disk.open('/d/a.tmp');
  await next.write(Buffer.from('new'), 0);
  await next.sync();
  await disk.rename('/d/a.tmp', '/d/a');
  await disk.remove('/d/b');
  expect(await disk.list('/d')).toEqual(['a']);
  expect([await disk.exists('/d/b'), (await next.read()).toString()]).toEqual([false, 'new']);
  expect(durable.contents('/d/a').toString()).toBe('the old contents');
  expect(durable.paths).toContain('/d/b');
  await next.write(Buffer.from('er'), 3);
  await disk.syncDirectory('/d');
  expect([durable.paths, durable.contents('/d/a').toString()]).toEqual([['/d/a'], 'new']);
  await next.truncate(1);
  await next.sync();
  expect(durable.contents('/d/a').toString()).toBe('n');
  await expect(disk.rename('/d/c', '/d/b')).rejects.toThrow('ENOENT');
});
