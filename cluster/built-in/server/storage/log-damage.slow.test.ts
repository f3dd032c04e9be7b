// Distinguishes damage from an interrupted write, for every cut, set of sectors and byte.

import { describe, expect, test } from 'vitest';
import {
  batches,
  flipped,
  incarnation,
  lastWritten,
  openStorage,
  path,
  recover,
  recoverFrom,
  stateAfter,
  write,
} from './storage.fixture.ts';
import { type Persist } from './storage.ts';

describe('after an interrupted write', () => {
  test('at any byte of the last record, all earlier records are there and the next batch can follow', async () => {
    const written = await write();
    const { bytes, ends, disk } = written;
    const [start = 0, end = 0] = ends.slice(-2);
    for (let cut = start; cut <= end; cut += 1) {
      const count = cut > lastWritten(bytes) ? batches.length : batches.length - 1;
      for (const torn of [bytes.subarray(0, cut), Buffer.from(bytes).fill(0, cut)]) {
        const tornDisk = disk.afterPowerLoss();
        tornDisk.put(path, torn);
        const { storage, ...state } = await openStorage(tornDisk);
        const tornBytes = count === batches.length ? 0 : lastWritten(torn) + 1 - start;
        expect(state, `cut at ${cut}`).toEqual({
          incarnation,
          ...stateAfter(count),
          tornBytes: Math.max(0, tornBytes),
        });
        const instead = { index: count === batches.length ? 6 : 5, term: 2 ** 41, data: 'instead' };
        await storage.persist({ append: [instead] });
        expect((await recover(tornDisk.afterPowerLoss())).entries.at(-1), `cut at ${cut}`).toEqual(instead);
      }
    }
  });

  test('at any byte of a record of several sectors, all earlier records are there', async () => {
    const some = batches.slice(0, 5);
    const written = await write(some);
    const { bytes, ends } = written;
    const [start = 0] = ends.slice(-2);
    for (let cut = start; cut <= lastWritten(bytes); cut += 1) {
      const { entries } = await recoverFrom(written, Buffer.from(bytes).fill(0, cut));
      expect(entries, `cut at ${cut}`).toEqual(stateAfter(4).entries);
    }
  });

  test('with any set of missing sectors, all earlier records are there', async () => {
    const written = await write(batches.slice(0, 5));
    const { bytes, ends } = written;
    const [start = 0, end = 0] = ends.slice(-2);
    const first = Math.floor(start / 512);
    const count = Math.ceil(end / 512) - first;
    expect(count).toBeGreaterThan(2);
    for (let missing = 1; missing < 2 ** count; missing += 1) {
      const torn = Buffer.from(bytes);
      for (let i = 0; i < count; i += 1) {
        if ((missing & (1 << i)) !== 0)
          torn.fill(0, Math.max(start, (first + i) * 512), (first + i + 1) * 512);
      }
      const { entries } = await recoverFrom(written, torn);
      expect(entries, `sectors ${missing.toString(2)} missing`).toEqual(stateAfter(4).entries);
    }
  });
});

describe('damage is refused with file and offset', () => {
  const record = (ends: readonly number[], position: number): number =>
    position < 32 ? 0 : Math.max(32, ends.findLast((end) => end <= position) ?? 0);

  test('in any bit before the last record', async () => {
    const written = await write();
    const { bytes, ends } = written;
    for (let position = 0; position < (ends.at(-2) ?? 0); position += 1) {
      for (const bit of position < 160 ? [0, 1, 2, 3, 4, 5, 6, 7] : [position % 8]) {
        await expect(
          recoverFrom(written, flipped(bytes, position, bit)),
          `bit ${bit} of byte ${position}`,
        ).rejects.toThrow(`${path}: damaged at byte ${record(ends, position)}: `);
      }
    }
  });

  test.each([5, 6])('in any bit of the last of %i records', async (count) => {
    const written = await write(batches.slice(0, count));
    const { bytes, ends } = written;
    const [start = 0, end = 0] = ends.slice(-2);
    for (let position = start; position < end; position += 1) {
      await expect(
        recoverFrom(written, flipped(bytes, position, position % 8)),
        `byte ${position}`,
      ).rejects.toThrow(`${path}: damaged at byte ${start}: `);
    }
  });

  test('if a record is missing or at another place', async () => {
    const written = await write();
    const { bytes, ends } = written;
    const [a = 0, b = 0] = ends;
    const without = Buffer.concat([bytes.subarray(0, a), bytes.subarray(b)]);
    const doubled = Buffer.concat([bytes.subarray(0, b), bytes.subarray(a)]);
    const zeroed = Buffer.from(bytes).fill(0, a, b);
    await expect(recoverFrom(written, without)).rejects.toThrow(`${path}: damaged at byte ${a}`);
    await expect(recoverFrom(written, doubled)).rejects.toThrow(`${path}: damaged at byte ${b}`);
    await expect(recoverFrom(written, zeroed)).rejects.toThrow(`${path}: damaged at byte ${a}`);
  });

  test("if the sector with a record's header is missing and a valid record follows", async () => {
    const many = Array.from(
      { length: 40 },
      (_, i): Persist => ({
        append: [{ index: i + 1, term: 1, data: 'x'.repeat(i) }],
      }),
    );
    const written = await write(many);
    const { bytes, ends } = written;
    const lastStart = ends.at(-2) ?? 0;
    for (const start of ends) {
      const sectorEnd = (Math.floor(start / 512) + 1) * 512;
      if (sectorEnd > lastStart) break;
      const lost = Buffer.from(bytes).fill(0, start, sectorEnd);
      await expect(recoverFrom(written, lost), `byte ${start}`).rejects.toThrow(
        `${path}: damaged at byte ${start}: `,
      );
    }
  });

  test('if a record is from another version of the same file', async () => {
    const one = (index: number, data: string): Persist => ({ append: [{ index, term: 1, data }] });
    const written = await write([one(1, 'a'), one(2, 'b')]);
    const other = await write([one(1, 'A'), one(2, 'B')]);
    const middle = written.ends[1] ?? 0;
    expect(other.ends).toEqual(written.ends);
    const spliced = Buffer.concat([written.bytes.subarray(0, middle), other.bytes.subarray(middle)]);
    await expect(recoverFrom(written, spliced)).rejects.toThrow(`${path}: damaged at byte ${middle}: `);
  });

  test('and the file is not changed', async () => {
    const { disk, bytes } = await write();
    const damaged = Buffer.from(bytes).fill(0, 40, 48);
    disk.put(path, damaged);
    await expect(recover(disk)).rejects.toThrow('damaged at byte 32');
    expect(disk.contents(path)).toEqual(damaged);
  });

  test('if the header or first record is incomplete, since a lost log must not look like a new one', async () => {
    const written = await write([]);
    const end = written.ends[0] ?? 0;
    for (let size = 0; size <= lastWritten(written.bytes); size += 1) {
      await expect(recoverFrom(written, written.bytes.subarray(0, size))).rejects.toThrow('damaged at byte');
    }
    expect(end).toBeLessThan(100);
  });
});
