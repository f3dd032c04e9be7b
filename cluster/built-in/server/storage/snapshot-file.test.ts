// Snapshot files.

import { describe, expect, test } from 'vitest';
import type { Snapshot } from '../../raft/messages.ts';
import { MemoryDisk } from './memory-disk.fixture.ts';
import { directory, flipped, membership, openStorage, recover } from './storage.fixture.ts';

describe('a snapshot', () => {
  const state = (index: number): Snapshot => ({
    index,
    term: 1,
    membership,
    data: `state ${index} — 東京 🜁`,
  });
  const entries = Array.from({ length: 9 }, (_, i) => ({ index: i + 1, term: 1, data: `${i}` }));
  const file = `${directory}/snapshot-0000000000000008.snap`;

  async function saved(): Promise<MemoryDisk> {
    const disk = new MemoryDisk();
    const { storage } = await openStorage(disk);
    await storage.persist({ append: entries });
    await storage.saveSnapshot(state(8));
    await storage.close();
    return disk;
  }

  test('is recovered with the entries after it, and not replaced by an older one', async () => {
    const disk = await saved();
    const { storage } = await openStorage(disk);
    await storage.saveSnapshot(state(5));
    await storage.close();
    expect(await recover(disk.afterPowerLoss())).toMatchObject({ snapshot: state(8), entries });
    expect(disk.paths.filter((name) => name.endsWith('.snap'))).toEqual([file]);
  });

  test('from the leader replaces the log, except for the given entries', async () => {
    const disk = await saved();
    const { storage } = await openStorage(disk);
    const kept = { index: 21, term: 2, data: 'kept' };
    await storage.persist({ hardState: { term: 2, votedFor: null }, snapshot: state(20), append: [kept] });
    await storage.close();
    expect(await recover(disk.afterPowerLoss())).toMatchObject({
      hardState: { term: 2, votedFor: null },
      snapshot: state(20),
      entries: [kept],
    });
  });

  test('of any size can be read', async () => {
    for (const length of [0, 1, 600_000]) {
      const disk = new MemoryDisk();
      const { storage } = await openStorage(disk);
      const data = `${length % 2 === 1 ? 'x' : ''}${'🜁'.repeat(length / 2)}`;
      await storage.saveSnapshot({ ...state(3), data });
      await storage.close();
      expect((await recover(disk.afterPowerLoss())).snapshot?.data === data).toBe(true);
    }
  });

  test('with any byte changed or missing is refused with file and offset', async () => {
    const disk = await saved();
    const bytes = disk.contents(file);
    for (let position = 0; position < bytes.length; position += 1) {
      for (const damaged of [flipped(bytes, position, position % 8), bytes.subarray(0, position)]) {
        disk.put(file, damaged);
        await expect(recover(disk), `byte ${position}`).rejects.toThrow(`${file}: damaged at byte `);
      }
    }
    disk.put(file, Buffer.concat([bytes, Buffer.alloc(16)]));
    await expect(recover(disk)).rejects.toThrow(`${file}: damaged at byte ${bytes.length}`);
  });

  test('that is missing is refused if the log needs it', async () => {
    const disk = await saved();
    const { storage } = await openStorage(disk);
    await storage.persist({ snapshot: state(20), append: [] });
    await storage.close();
    disk.drop(`${directory}/snapshot-0000000000000020.snap`);
    await expect(recover(disk)).rejects.toThrow(
      `${directory}: the log begins with entry 21, and the snapshot ends with entry 8`,
    );
  });
});
