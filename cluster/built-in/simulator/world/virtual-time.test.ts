import { describe, expect, test } from 'vitest';
import { Stream } from '../../../../harness/core/random.ts';
import { OvertimeError, StormError, StuckError, VirtualTime } from './virtual-time.ts';

const seed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 1);

describe('virtual time', () => {
  test('runs events by time, then in the order in which they were scheduled', async () => {
    const time = new VirtualTime();
    const random = Stream.of(seed).source();
    const expected: { at: number; n: number }[] = [];
    const seen: { at: number; n: number }[] = [];
    for (let n = 0; n < 5_000; n++) {
      const at = random.integer(500);
      const event = time.at(at, () => seen.push({ at: time.nowUs, n }));
      if (random.integer(3) === 0) event.cancel();
      else expected.push({ at, n });
    }
    await time.run(() => time.events === expected.length);
    expect(seen, `seed ${seed}`).toEqual(expected.sort((a, b) => a.at - b.at || a.n - b.n));
  });

  test('settles all promises of an event before the next event, even if both are due at the same time', async () => {
    const time = new VirtualTime();
    const seen: string[] = [];
    const work = async (name: string): Promise<void> => {
      for (let i = 0; i < 50; i++) await Promise.resolve();
      seen.push(`${name} is done`);
    };
    time.at(5, () => void work('first'));
    time.at(5, () => void seen.push('second'));
    await time.run(() => time.events === 2);
    expect(seen).toEqual(['first is done', 'second']);
  });

  test('an event scheduled for now runs after those that are already due', async () => {
    const time = new VirtualTime();
    const seen: string[] = [];
    time.at(1, () => {
      seen.push('a');
      time.after(0, () => seen.push('c'));
    });
    time.at(1, () => void seen.push('b'));
    await time.run(() => seen.length === 3);
    expect(seen).toEqual(['a', 'b', 'c']);
    expect(time.nowUs).toBe(1);
  });

  test('calls whenSettled after the promises of its event, once', async () => {
    const time = new VirtualTime();
    const seen: string[] = [];
    time.at(1, () => {
      time.whenSettled(() => seen.push('settled'));
      void Promise.resolve().then(() => seen.push('promise'));
    });
    time.at(2, () => void seen.push('next'));
    await time.run(() => time.events === 2);
    expect(seen).toEqual(['promise', 'settled', 'next']);
  });

  test('reports what it waits for when there are no more events', async () => {
    const time = new VirtualTime();
    time.at(7, () => {});
    const waiting = time.run(() => false, { waitingFor: 'the last client' });
    await expect(waiting).rejects.toThrow(StuckError);
    await expect(time.run(() => false, { waitingFor: 'a reply' })).rejects.toThrow(
      'deadlock at 7 us while waiting for a reply',
    );
  });

  test('reports too many events in one second, and counts each second separately', async () => {
    const time = new VirtualTime(100);
    let gapUs = 10_100;
    const again = (): void => {
      time.after(gapUs, again);
    };
    again();
    await time.run(() => time.nowUs > 3_000_000);
    gapUs = 1;
    await expect(time.run(() => false)).rejects.toThrow(StormError);
    expect(time.nowUs).toBeLessThan(3_030_000);
  });

  test('does not run beyond its limit', async () => {
    const time = new VirtualTime();
    time.at(2_000, () => {});
    await expect(time.run(() => false, { limitUs: 1_000 })).rejects.toThrow(OvertimeError);
  });

  test('rejects with the error of an event, or of the promise that it runs for', async () => {
    const time = new VirtualTime();
    time.at(1, () => {
      throw new Error('mine');
    });
    await expect(time.run(() => false)).rejects.toThrow('mine');
    const failing = new Promise((_, reject) => {
      time.after(1, () => reject(new Error('theirs')));
    });
    await expect(time.runFor(failing)).rejects.toThrow('theirs');
  });

  test('a cancelled event does not run, however many are cancelled', async () => {
    const time = new VirtualTime();
    let ran = 0;
    for (let i = 0; i < 10_000; i++) time.at(i, () => ran++).cancel();
    for (let i = 0; i < 10; i++) time.at(i * 1_000, () => ran++);
    const last = time.at(20_000, () => ran++);
    await time.run(() => ran === 11);
    last.cancel();
    expect(time.events).toBe(11);
  });
});
