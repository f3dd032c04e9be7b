import { describe, expect, test } from 'vitest';
import { VirtualClock } from './virtual-clock.ts';
import { VirtualTime } from './virtual-time.ts';

const wallMs = 1_000_000;

function clockOf(rate = 1, wallOffsetMs = 0): { time: VirtualTime; clock: VirtualClock } {
  const time = new VirtualTime();
  return { time, clock: new VirtualClock(time, { wallMs, rate, wallOffsetMs }) };
}

/** Returns when the timer fires, in microseconds, or null if it does not fire within a minute. */
async function firing(
  time: VirtualTime,
  clock: VirtualClock,
  delayMs: number,
  meanwhile: readonly (readonly [atMs: number, action: () => void])[] = [],
): Promise<number | null> {
  let firedUs: number | null = null;
  clock.timer(delayMs, () => {
    firedUs = time.nowUs;
  });
  for (const [atMs, action] of meanwhile) time.at(atMs * 1000, action);
  await time.pass(60_000);
  return firedUs;
}

describe('the clocks of a machine', () => {
  test('run at their rate', async () => {
    const { time, clock } = clockOf(1.5, 20);
    expect(clock.wallMs()).toBe(wallMs + 20);
    await time.pass(100);
    expect(clock.nowMs()).toBe(150);
    expect(clock.wallMs()).toBe(wallMs + 170);
    expect(clock.wallOffsetMs()).toBe(70);
  });

  test('a wall clock that is bumped, slowed or stopped does not affect the monotonic clock', async () => {
    const { time, clock } = clockOf();
    clock.bumpWall(-500);
    clock.setWallRate(0);
    await time.pass(100);
    expect(clock.wallMs()).toBe(wallMs - 500);
    expect(clock.nowMs()).toBe(100);
    clock.setWallRate(2);
    await time.pass(100);
    expect(clock.wallMs()).toBe(wallMs - 300);
    clock.reset();
    expect(clock.wallOffsetMs()).toBe(0);
    await time.pass(100);
    expect(clock.wallOffsetMs()).toBe(0);
  });

  test('a timer fires when its delay has passed on this clock, and not earlier', async () => {
    for (const rate of [1, 0.9, 1.1, 1 / 3, 7.77]) {
      for (const delayMs of [0, 0.1, 1, 33.3, 1000]) {
        const { time, clock } = clockOf(rate);
        await time.pass(12.345);
        const dueMs = clock.nowMs() + delayMs;
        const firedUs = (await firing(time, clock, delayMs)) ?? 0;
        const at = (us: number): number => (us / 1000) * rate;
        expect(at(firedUs), `rate ${rate}, delay ${delayMs}`).toBeGreaterThanOrEqual(dueMs - 1e-9);
        expect(at(firedUs - 2), `rate ${rate}, delay ${delayMs}`).toBeLessThan(dueMs);
      }
    }
  });

  test('a timer moves when the rate changes, in both directions', async () => {
    const { time, clock } = clockOf();
    expect(await firing(time, clock, 100, [[50, () => clock.setMonotonicRate(2)]])).toBe(75_000);
    const other = clockOf();
    const changes = [
      [50, () => other.clock.setMonotonicRate(0.5)],
      [60, () => other.clock.setMonotonicRate(1)],
    ] as const;
    expect(await firing(other.time, other.clock, 100, changes)).toBe(105_000);
  });

  test('the timers of a stopped clock wait until it runs again, including those set meanwhile', async () => {
    const { time, clock } = clockOf();
    clock.setMonotonicRate(0);
    const fired: string[] = [];
    clock.timer(20, () => fired.push(`late ${time.nowUs}`));
    clock.timer(10, () => fired.push(`early ${time.nowUs}`));
    await time.pass(1_000);
    expect(fired).toEqual([]);
    expect(clock.nowMs()).toBe(0);
    clock.setMonotonicRate(1);
    await time.pass(100);
    expect(fired).toEqual(['early 1010000', 'late 1020000']);
  });

  test('a cancelled timer stays cancelled when the rate changes', async () => {
    const { time, clock } = clockOf();
    let fired = 0;
    const before = clock.timer(10, () => fired++);
    const after = clock.timer(10, () => fired++);
    before.cancel();
    clock.setMonotonicRate(0);
    clock.setMonotonicRate(2);
    clock.setMonotonicRate(0);
    after.cancel();
    clock.setMonotonicRate(1);
    await time.pass(100);
    expect(fired).toBe(0);
  });
});
