import { describe, expect, it } from 'vitest';
import { MemoryMonitor } from './measure-memory.ts';

const MB = 2 ** 20;

/** A thread that holds `live` and `garbage` megabytes. The allowance for other memory is 32 MB. */
function thread(allowed: number, share = allowed) {
  const world = { live: 10, garbage: 0, collections: 0, now: 0 };
  const held = new MemoryMonitor(
    allowed * MB,
    share * MB,
    () => (world.live + world.garbage) * MB,
    () => {
      world.garbage = 0;
      world.collections++;
    },
  );
  const look = (): boolean => {
    world.now += 5;
    return held.pollExceeded(world.now);
  };
  return { world, look };
}

describe('the memory of a thread', () => {
  it('is collected when it exceeds the limit because of garbage', () => {
    const { world, look } = thread(16);
    for (let turn = 0; turn < 100; turn++) {
      world.garbage += 10;
      expect(look()).toBe(false);
      expect(world.live + world.garbage - 10).toBeLessThanOrEqual(16 + 32 + 20);
    }
    expect(world.collections).toBeGreaterThan(10);
  });

  it('is reported once when it exceeds the limit, and not to the next search', () => {
    const { world, look } = thread(16);
    world.live += 49;
    expect([look(), look(), look()]).toEqual([false, true, false]);
    world.live = 10;
    expect([look(), look(), look()]).toEqual([false, false, false]);
  });

  it('is collected at the first threshold again after a report', () => {
    const { world, look } = thread(16);
    world.live += 40;
    world.garbage = 10;
    expect([look(), look(), world.collections]).toEqual([false, false, 1]);
    world.live += 40;
    expect([look(), look()]).toEqual([false, true]);
    world.live = 10;
    world.garbage = 60;
    expect([look(), world.collections]).toEqual([false, 3]);
  });

  it('may be close to the limit without a collection at each measurement', () => {
    const { world, look } = thread(16);
    world.live += 40;
    for (let turn = 0; turn < 100; turn++) {
      world.garbage += 2;
      expect(look()).toBe(false);
    }
    expect(world.collections).toBeLessThan(10);
  });

  it('is collected at the share of each thread, but limited only by the total', () => {
    const { world, look } = thread(64, 16);
    world.garbage = 49;
    expect([look(), world.collections]).toEqual([false, 1]);
    world.live += 90;
    expect([look(), look(), look()]).toEqual([false, false, false]);
    world.live += 10;
    world.garbage = 50;
    expect([look(), look()]).toEqual([false, true]);
  });

  it('is measured every five milliseconds', () => {
    let looks = 0;
    const held = new MemoryMonitor(MB, MB, () => ++looks);
    for (let now = 0; now < 20; now++) held.pollExceeded(now);
    expect(looks).toBe(1 + 4);
  });
});
