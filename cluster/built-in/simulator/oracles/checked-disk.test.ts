import { expect, test } from 'vitest';
import type { Disk, DiskFile } from '../../server/host.ts';
import { MemoryDisk } from '../../server/storage/memory-disk.fixture.ts';
import { CheckedDisk } from './checked-disk.ts';

async function afterWrite(use: (file: DiskFile, disk: Disk) => Promise<unknown>) {
  const misuses: string[] = [];
  const disk = new CheckedDisk(new MemoryDisk(), (misuse) => misuses.push(misuse));
  const file = await disk.open('/d/a.tmp');
  await file.write(Buffer.from('x'), 0);
  await use(file, disk).catch(() => {});
  return { misuses, disk };
}

test('a replaced file is durable once its directory is synced', async () => {
  const { misuses, disk } = await afterWrite(async (file, disk) => {
    await file.sync();
    await file.close();
    await disk.rename('/d/a.tmp', '/d/a');
  });
  const syncing = disk.syncDirectory('/d');
  expect([disk.unsynced, disk.pendingCalls]).toEqual([['/d/a'], ['sync /d']]);
  await syncing;
  expect([...misuses, ...disk.unsynced, ...disk.pendingCalls, ...disk.heldResources]).toEqual([]);
});

test.each<[string, Parameters<typeof afterWrite>[0]]>([
  ['before its contents are synced', (_, disk) => disk.rename('/d/a.tmp', '/d/a')],
  ['before its sync has finished', (file) => Promise.all([file.sync(), file.close()])],
  ['after closing it', (file) => file.close().then(() => file.read())],
  ['leaks file descriptors', (_, disk) => Promise.all([1, 2, 3, 4, 5].map((n) => disk.open(`/d/${n}`)))],
  ['before it has created it', (_, disk) => disk.lock('/d')],
])('reports "%s"', async (words, use) => {
  expect((await afterWrite(use)).misuses).toEqual([expect.stringContaining(words)]);
});
