// Persisted data, their durability, and disk failures.

import { describe, expect, test } from 'vitest';
import { MemoryDisk } from './memory-disk.fixture.ts';
import {
  batches,
  directory,
  identity,
  incarnation,
  membership,
  openStorage,
  path,
  recover,
  small,
  stateAfter,
  write,
} from './storage.fixture.ts';
import { Storage } from './storage.ts';

describe('persisted data', () => {
  test('are empty in a new directory', async () => {
    expect(await recover(new MemoryDisk())).toEqual({
      incarnation,
      ...stateAfter(0),
      tornBytes: 0,
    });
  });

  test('are there after each batch, and more can follow', async () => {
    const { disk } = await write();
    const { storage, ...state } = await openStorage(disk);
    expect(state).toEqual({ incarnation, ...stateAfter(batches.length), tornBytes: 0 });
    await storage.persist({ truncateFrom: 2, append: [{ index: 2, term: 9, data: 'new' }] });
    await storage.close();
    expect((await recover(disk)).entries).toEqual([
      { index: 1, term: 1, data: '' },
      { index: 2, term: 9, data: 'new' },
    ]);
  });

  test('are durable when persist resolves', async () => {
    const disk = new MemoryDisk();
    const { storage } = await openStorage(disk);
    for (const [position, batch] of batches.entries()) {
      await storage.persist(batch);
      expect(await recover(disk.afterPowerLoss())).toMatchObject(stateAfter(position + 1));
    }
  });

  test('take one write and one sync for each batch, and none for an empty one', async () => {
    const disk = new MemoryDisk();
    const { storage } = await openStorage(disk);
    const { operations } = disk;
    await storage.persist({ append: [{ index: 1, term: 1, data: 'x' }] });
    expect(disk.operations - operations).toBe(2);
    await storage.persist({ append: [] });
    expect(disk.operations - operations).toBe(2);
  });

  test('are synced again at the start, because a killed process may not have done it', async () => {
    const { disk } = await write();
    disk.syncedPaths.length = 0;
    await recover(disk);
    expect(disk.syncedPaths).toEqual(expect.arrayContaining([path, directory]));
  });

  // The log is more than half full, so the reset at the start creates the next segment.
  test('continue in a new segment, even if a leftover one exists', async () => {
    const entry = (index: number, length: number) => ({ index, term: 1, data: 'x'.repeat(length) });
    let disk = new MemoryDisk();
    const first = await openStorage(disk);
    await first.storage.persist({ hardState: { term: 1, votedFor: null }, append: [entry(1, 2500)] });
    await first.storage.saveSnapshot({ index: 5, term: 1, membership, data: 'state' });
    disk = disk.afterPowerLoss();
    disk.put(`${directory}/next-segment.tmp`, Buffer.alloc(10));
    const second = await openStorage(disk);
    for (const index of [6, 7]) await second.storage.persist({ append: [entry(index, 1500)] });
    await second.storage.close();
    expect((await recover(disk)).entries.map(({ index }) => index)).toEqual([6, 7]);
  });

  test('must not have gaps', async () => {
    const { storage } = await openStorage(new MemoryDisk());
    await expect(storage.persist({ append: [{ index: 2, term: 1, data: '' }] })).rejects.toThrow(
      `${path}: entry 2 follows entry 0`,
    );
  });
});

describe('a disk failure', () => {
  test('is final after a failed sync, and the error names the file', async () => {
    const disk = new MemoryDisk();
    const { storage } = await openStorage(disk);
    disk.failure = 'EIO: i/o error';
    const entry = { index: 1, term: 1, data: '' };
    await expect(storage.persist({ append: [entry] })).rejects.toThrow(`${path}: EIO: i/o error`);
    disk.failure = undefined;
    const { operations } = disk;
    await expect(storage.persist({ append: [entry] })).rejects.toThrow(`${path}: EIO: i/o error`);
    await expect(storage.saveSnapshot({ index: 1, term: 1, membership, data: '' })).rejects.toThrow('EIO');
    expect(disk.operations).toBe(operations);
  });

  test('of a snapshot also stops writes of the log', async () => {
    const disk = new MemoryDisk();
    const { storage } = await openStorage(disk);
    await storage.persist({ append: [{ index: 1, term: 1, data: '' }] });
    disk.failure = 'EIO: i/o error';
    await expect(storage.saveSnapshot({ index: 1, term: 1, membership, data: 'x' })).rejects.toThrow(
      /snapshot-0000000000000001\.snap\.tmp: EIO/,
    );
    disk.failure = undefined;
    await expect(storage.persist({ append: [{ index: 2, term: 1, data: '' }] })).rejects.toThrow('EIO');
  });

  test('slow syncs are logged while they are running', async () => {
    const disk = new MemoryDisk();
    const lines: string[] = [];
    const alarms: { delayMs: number; action: () => void }[] = [];
    let nowMs = 0;
    const host = {
      disk,
      log: (line: string) => void lines.push(line),
      random: () => 0.4,
      clock: {
        now: () => nowMs,
        timer(delayMs: number, action: () => void) {
          alarms.push({ delayMs, action });
          return { cancel() {} };
        },
      },
    };
    const { storage } = await Storage.open(host, directory, identity, small);
    alarms.length = 0;
    const written = storage.persist({ append: [{ index: 1, term: 1, data: '' }] });
    while (alarms.length === 0) await Promise.resolve();
    expect(alarms[0]?.delayMs).toBe(1000);
    alarms[0]?.action();
    nowMs += 1500;
    await written;
    expect(lines).toEqual([`slow disk: a sync of ${path} takes more than 1000 ms`]);
    expect(storage.meter).toMatchObject({ slowSyncs: 1, syncs: { sumMs: 1500 } });
  });

  test('concurrent batches are refused', async () => {
    const { storage } = await openStorage(new MemoryDisk());
    const first = storage.persist({ append: [{ index: 1, term: 1, data: '' }] });
    await expect(storage.persist({ append: [] })).rejects.toThrow('written to twice at once');
    await first;
  });
});
