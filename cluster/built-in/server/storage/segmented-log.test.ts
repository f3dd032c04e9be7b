// Logs with several segments.

import { describe, expect, test } from 'vitest';
import { isQuick } from '../../../../checkers/sample-size.fixture.ts';
import type { Entry } from '../../raft/messages.ts';
import { MemoryDisk } from './memory-disk.fixture.ts';
import {
  directory,
  flipped,
  lastWritten,
  membership,
  openStorage,
  recover,
  segmentPath,
  small,
} from './storage.fixture.ts';

/** Has no space for new segments while it is full. */
class CrampedDisk extends MemoryDisk {
  isFull = false;
  refusals = 0;

  override async open(path: string): ReturnType<MemoryDisk['open']> {
    if (!this.isFull || !path.endsWith('.tmp')) return super.open(path);
    this.refusals += 1;
    throw Object.assign(new Error('ENOSPC: no space left on device'), { code: 'ENOSPC' });
  }
}

describe('a log of several segments', () => {
  const entry = (index: number): Entry => ({ index, term: 1, data: `entry ${index} ${'.'.repeat(60)}` });

  async function written(count = 12): Promise<MemoryDisk> {
    const disk = new MemoryDisk();
    const { storage } = await openStorage(disk, small);
    await storage.persist({ hardState: { term: 1, votedFor: 'n3' }, append: [] });
    for (let index = 1; index <= count; index += 1) await storage.persist({ append: [entry(index)] });
    await storage.close();
    expect(storage.segments).toBeGreaterThan(2);
    return disk;
  }

  test('is read as one', async () => {
    const { entries, hardState } = await recover(await written(), small);
    expect(entries).toEqual(Array.from({ length: 12 }, (_, i) => entry(i + 1)));
    expect(hardState).toEqual({ term: 1, votedFor: 'n3' });
  });

  test('accepts a batch that is larger than a segment', async () => {
    const disk = new MemoryDisk();
    const { storage } = await openStorage(disk, small);
    const all = Array.from({ length: 30 }, (_, i) => entry(i + 1));
    await storage.persist({ append: all });
    await storage.persist({ append: [entry(31)] });
    await storage.close();
    expect((await recover(disk.afterPowerLoss(), small)).entries).toEqual([...all, entry(31)]);
  });

  test('continues if the disk was full only while the next segment was created', async () => {
    const disk = new CrampedDisk();
    const { storage } = await openStorage(disk, small);
    disk.isFull = true;
    let count = 0;
    while (disk.refusals === 0) await storage.persist({ append: [entry(++count)] });
    disk.isFull = false;
    while (storage.segments < 2) await storage.persist({ append: [entry(++count)] });
    disk.isFull = true;
    const untilFull = async (): Promise<void> => {
      for (;;) await storage.persist({ append: [entry(++count)] });
    };
    await expect(untilFull()).rejects.toThrow('ENOSPC');
    expect((await recover(disk.afterPowerLoss(), small)).entries).toHaveLength(count - 1);
  });

  test('with any changed byte in an older segment is refused', async () => {
    const disk = await written();
    for (const number of [1, 2]) {
      const file = segmentPath(number);
      const bytes = disk.contents(file);
      for (let position = 0; position < bytes.length; position += isQuick ? 7 : 1) {
        const damaged = disk.afterPowerLoss();
        damaged.put(file, flipped(bytes, position, position % 8));
        await expect(recover(damaged, small), `${file} ${position}`).rejects.toThrow(
          `${file}: damaged at byte `,
        );
      }
    }
  });

  test('with a missing segment or last record is refused', async () => {
    const disk = await written();
    const bytes = disk.contents(segmentPath(1));
    const without = (number: number): MemoryDisk => {
      const damaged = disk.afterPowerLoss();
      damaged.drop(segmentPath(number));
      return damaged;
    };
    await expect(recover(without(1), small)).rejects.toThrow('the log begins with entry');
    await expect(recover(without(2), small)).rejects.toThrow('the log begins with entry');
    const shorter = disk.afterPowerLoss();
    const last = lastWritten(bytes);
    shorter.put(segmentPath(1), Buffer.from(bytes).fill(0, last - (last % 16) - 96));
    await expect(recover(shorter, small)).rejects.toThrow(/log-0000000[12]\.seg: damaged at byte/);
  });

  test('compaction keeps later entries and the hard state, for every index', async () => {
    for (let index = 1; index <= 12; index += 1) {
      const disk = (await written()).afterPowerLoss();
      const { storage } = await openStorage(disk, small);
      await storage.saveSnapshot({ index: 12, term: 1, membership, data: 'state' });
      await storage.persist({ append: [], compactTo: index });
      await storage.close();
      const { entries, hardState, snapshot } = await recover(disk.afterPowerLoss(), small);
      expect(snapshot).toEqual({ index: 12, term: 1, membership, data: 'state' });
      expect(entries.at(-1)).toEqual(entry(12));
      expect(entries[0]?.index).toBeLessThanOrEqual(index);
      expect(entries[0]?.index).toBeGreaterThan(index - 8);
      expect(hardState).toEqual({ term: 1, votedFor: 'n3' });
    }
  });

  test('is not compacted before the snapshot is durable', async () => {
    const { storage } = await openStorage(await written(), small);
    await storage.saveSnapshot({ index: 8, term: 1, membership, data: 'state' });
    await expect(storage.persist({ append: [], compactTo: 10 })).rejects.toThrow(
      `${directory}: entries before 10 are still needed: the newest durable snapshot is 8`,
    );
  });

  test('never accepts old contents of a reused segment', async () => {
    const disk = await written();
    const names = [1, 2, 3];
    for (const stale of names) {
      for (const number of names) {
        if (stale === number) continue;
        const [old, bytes] = [disk.contents(segmentPath(stale)), disk.contents(segmentPath(number))];
        for (let from = 32; from < bytes.length; from += 16) {
          const recycled = disk.afterPowerLoss();
          recycled.put(segmentPath(number), Buffer.concat([bytes.subarray(0, from), old.subarray(from)]));
          const outcome = await recover(recycled, small).catch((error: unknown) => String(error));
          if (typeof outcome === 'string') expect(outcome).toContain('damaged at byte');
          else
            expect(outcome.entries).toEqual(
              Array.from({ length: outcome.entries.length }, (_, i) => entry(i + 1)),
            );
        }
      }
    }
  });
});
