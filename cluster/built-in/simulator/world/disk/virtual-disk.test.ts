import { describe, expect, test } from 'vitest';
import { Stream } from '../../../../../harness/core/random.ts';
import type { Disk } from '../../../server/host.ts';
import { seededDecisions } from '../decisions.ts';
import { ProcessRun } from '../process-run.ts';
import { calmProfile } from '../profile.ts';
import { VirtualTime } from '../virtual-time.ts';
import { processDisk } from './process-disk.ts';
import { VirtualDisk } from './virtual-disk.ts';

interface Room {
  readonly time: VirtualTime;
  readonly disk: VirtualDisk;
  /** Starts a process, and returns its view of the disk. */
  readonly start: () => { readonly processRun: ProcessRun; readonly own: Disk };
  /** Runs virtual time until the promise has settled. */
  readonly done: <T>(work: Promise<T>) => Promise<T>;
}

function room(seed = 1): Room {
  const time = new VirtualTime();
  const decisions = seededDecisions(Stream.of(seed));
  const disk = new VirtualDisk({ name: 'n1', profile: calmProfile.disk, decisions });
  let pid = 0;
  return {
    time,
    disk,
    start() {
      const onError = (error: unknown): void => {
        throw error;
      };
      pid += 1;
      const processRun = new ProcessRun({ time, pid, onError, onSettled() {} });
      return { processRun, own: processDisk(disk, processRun) };
    },
    done: (work) => time.runFor(work),
  };
}

const path = '/data/log';
const text = (what: string): Buffer => Buffer.from(what);

/** Writes a file with this content, and syncs the file and its name. */
async function written(own: Disk, contents: string): Promise<void> {
  const file = await own.open(path);
  await file.write(text(contents), 0);
  await file.sync();
  await own.syncDirectory('/data');
}

describe('a virtual disk', () => {
  test('keeps what a killed program has written for the next one, synced or not', async () => {
    const { start, done } = room();
    const { processRun, own } = start();
    const file = await done(own.open(path));
    await done(file.write(text('abc'), 2));
    processRun.end('exit');
    const next = await done(start().own.open(path));
    expect(await done(next.read())).toEqual(text('\0\0abc'));
  });

  test('loses unsynced data in a power failure for some seeds, and synced data for none', async () => {
    const survived = { careless: 0, careful: 0 };
    const seeds = 50;
    for (let seed = 0; seed < seeds; seed++) {
      for (const kind of ['careless', 'careful'] as const) {
        const { disk, start, done } = room(seed);
        const { processRun, own } = start();
        const file = await done(own.open(path));
        await done(file.write(text('x'), 0));
        if (kind === 'careful') await done(file.sync());
        await done(own.syncDirectory('/data'));
        processRun.end('power');
        disk.losePower();
        if (disk.contents(path).toString() === 'x') survived[kind] += 1;
      }
    }
    expect(survived.careful).toBe(seeds);
    expect(survived.careless).toBeGreaterThan(0);
    expect(survived.careless).toBeLessThan(seeds);
  });

  test('may lose a name in a power failure if it was not synced, but not otherwise', async () => {
    const found = new Set<string>();
    for (let seed = 0; seed < 50; seed++) {
      const { disk, start, done } = room(seed);
      const { own } = start();
      await done(written(own, 'old'));
      const file = await done(own.open('/data/new.tmp'));
      await done(file.write(text('new'), 0));
      await done(file.sync());
      await done(own.rename('/data/new.tmp', path));
      disk.losePower();
      expect(disk.paths).toContain(path);
      found.add(disk.contents(path).toString());
    }
    expect([...found].sort()).toEqual(['new', 'old']);
  });

  test('keeps the first of the unsynced writes, and whole sectors of the next one', async () => {
    const kept = new Set<number>();
    let isTorn = false;
    for (let seed = 0; seed < 200; seed++) {
      const { disk, start, done } = room(seed);
      const { own } = start();
      await done(written(own, '-'.repeat(4 * 512)));
      const file = await done(own.open(path));
      for (const letter of 'abc') await done(file.write(text(letter.repeat(3 * 512)), 256));
      disk.losePower();
      const sectors =
        disk
          .contents(path)
          .toString()
          .match(/[\s\S]{512}/g) ?? [];
      expect(sectors).toHaveLength(4);
      // The write begins and ends in the middle of a sector.
      const letters = sectors.map((sector, i) => (i === 0 ? sector.at(-1) : sector[0]) ?? '');
      for (const [i, sector] of sectors.entries()) {
        const half = 256;
        const inside = i === 0 ? sector.slice(half) : i === 3 ? sector.slice(0, half) : sector;
        const outside = i === 0 ? sector.slice(0, half) : i === 3 ? sector.slice(half) : '';
        expect(new Set(inside)).toEqual(new Set(letters[i]));
        expect(outside).toMatch(/^-*$/);
      }
      const order = letters.map((letter) => '-abc'.indexOf(letter));
      const least = Math.min(...order);
      const most = Math.max(...order);
      expect(most - least, letters.join('')).toBeLessThanOrEqual(1);
      isTorn ||= most > least;
      kept.add(least);
    }
    expect(kept).toEqual(new Set([0, 1, 2, 3]));
    expect(isTorn).toBe(true);
  });

  test('a torn write beyond the end leaves a file that ends with a surviving sector', async () => {
    const sizes = new Set<number>();
    for (let seed = 0; seed < 100; seed++) {
      const { disk, start, done } = room(seed);
      const { own } = start();
      await done(written(own, 'begin'));
      const file = await done(own.open(path));
      await done(file.write(text('x'.repeat(1500)), 5));
      disk.losePower();
      const contents = disk.contents(path).toString();
      sizes.add(contents.length);
      expect(contents).toMatch(/^begin[x\0]*$/);
    }
    expect([...sizes].sort((a, b) => a - b)).toEqual([5, 512, 1024, 1505]);
  });

  test('a truncation survives completely or not at all', async () => {
    const found = new Set<string>();
    for (let seed = 0; seed < 50; seed++) {
      const { disk, start, done } = room(seed);
      const { own } = start();
      await done(written(own, 'a'.repeat(2000)));
      const file = await done(own.open(path));
      await done(file.truncate(100));
      disk.losePower();
      found.add(disk.contents(path).toString());
    }
    expect(new Set([...found].map((each) => each.length))).toEqual(new Set([100, 2000]));
  });

  test('a write during a sync is not covered by it', async () => {
    const survived = new Set<string>();
    for (let seed = 0; seed < 30; seed++) {
      const { disk, start, done } = room(seed);
      const { own } = start();
      await done(written(own, '..'));
      const file = await done(own.open(path));
      await done(file.write(text('a'), 0));
      const sync = file.sync();
      await done(file.write(text('b'), 1));
      await done(sync);
      disk.losePower();
      survived.add(disk.contents(path).toString());
    }
    expect([...survived].sort()).toEqual(['a.', 'ab']);
  });

  test('truncated bytes are zeros when the file grows again, and written zeros are read as such', async () => {
    const { start, done } = room();
    const { own } = start();
    const file = await done(own.open(path));
    await done(file.write(Buffer.alloc(10_000), 0));
    await done(file.write(text('abcdef'), 4094));
    await done(file.truncate(4096));
    await done(file.truncate(5000));
    const bytes = await done(file.read());
    expect(bytes).toHaveLength(5000);
    expect(bytes.subarray(4094)).toEqual(Buffer.concat([text('ab'), Buffer.alloc(904)]));
  });

  test('reports errors when it is full, read-only or failing', async () => {
    const { disk, start, done } = room();
    const { own } = start();
    await done(written(own, 'abc'));
    const file = await done(own.open(path));
    disk.isFull = true;
    await expect(done(file.write(text('x'), 3))).rejects.toMatchObject({ code: 'ENOSPC', syscall: 'write' });
    await expect(done(own.open('/data/other'))).rejects.toThrow('ENOSPC: no space left on device');
    await done(file.write(text('X'), 0));
    disk.isFull = false;
    disk.isReadOnly = true;
    for (const work of [
      () => file.write(text('x'), 0),
      () => file.truncate(1),
      () => own.rename(path, '/data/b'),
      () => own.remove(path),
    ]) {
      await expect(done(work())).rejects.toMatchObject({ code: 'EROFS' });
    }
    disk.isReadOnly = false;
    disk.syncFailure = 'i/o error';
    await expect(done(file.sync())).rejects.toMatchObject({ code: 'EIO' });
    await expect(done(own.syncDirectory('/data'))).rejects.toMatchObject({ code: 'EIO' });
    expect(disk.contents(path)).toEqual(text('Xbc'));
  });

  test('a sync takes time', async () => {
    const { time, start, done } = room();
    const file = await done(start().own.open(path));
    const tookUs = async (): Promise<number> => {
      const begunUs = time.nowUs;
      await done(file.sync());
      return time.nowUs - begunUs;
    };
    expect(await tookUs()).toBeGreaterThanOrEqual(calmProfile.disk.minSyncUs);
  });

  test('a lock is released when its program ends, and excludes other programs until then', async () => {
    const { start, done } = room();
    const first = start();
    const second = start();
    const lock = await done(first.own.lock('/data'));
    await expect(done(second.own.lock('/data'))).rejects.toThrow('/data: process 1 uses this data directory');
    lock.release();
    await done(second.own.lock('/data'));
    second.processRun.end('exit');
    await done(start().own.lock('/data'));
  });

  test('a program that has ended gets no results, and its pending operations change nothing', async () => {
    const { time, disk, start, done } = room();
    const { processRun, own } = start();
    await done(written(own, 'abc'));
    const file = await done(own.open(path));
    let heard = 0;
    const asked = [file.sync(), own.remove(path), own.open('/data/b')];
    for (const promise of asked) void promise.then(() => heard++);
    processRun.end('exit');
    for (const promise of [file.write(text('x'), 0), file.close()]) void promise.then(() => heard++);
    time.after(1_000_000, () => {});
    await expect(time.run(() => false)).rejects.toThrow('deadlock');
    expect(heard).toBe(0);
    expect(disk.paths).toEqual([path]);
    expect(disk.contents(path)).toEqual(text('abc'));
  });

  test('reports each step before the program learns of it, so that the program can be killed first', async () => {
    const { time, disk, start, done } = room();
    const seen: string[] = [];
    const { processRun, own } = start();
    disk.onMoment = (moment, of) => {
      seen.push(`${moment} ${of}`);
      if (moment === 'synced') processRun.end('power');
    };
    const file = await done(own.open(path));
    await done(own.syncDirectory('/data'));
    await done(file.write(text('abc'), 0));
    let heard = 0;
    void file.sync().then(() => heard++);
    await expect(time.run(() => false)).rejects.toThrow('deadlock');
    disk.losePower();
    expect(heard).toBe(0);
    expect(disk.contents(path)).toEqual(text('abc'));
    expect(seen).toEqual([
      `made ${path}`,
      'directory-synced /data',
      `write ${path}`,
      `sync ${path}`,
      `synced ${path}`,
    ]);
  });

  test('is empty after a wipe, even after a power loss', async () => {
    const { disk, start, done } = room();
    await done(written(start().own, 'abc'));
    disk.wipe('/data');
    disk.losePower();
    expect(disk.paths).toEqual([]);
  });
});
