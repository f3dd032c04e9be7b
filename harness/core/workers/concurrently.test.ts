import { setImmediate } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { forEachConcurrently, mapConcurrently } from './concurrently.ts';

async function turns(count: number): Promise<void> {
  for (let turn = 0; turn < count; turn++) await setImmediate();
}

function* endless(taken: number[]): Generator<number> {
  for (let item = 0; ; item++) {
    taken.push(item);
    yield item;
  }
}

describe('mapConcurrently', () => {
  it('yields in the order of the items, and never exceeds the number of jobs', async () => {
    let running = 0;
    let maxRunning = 0;
    const results: number[] = [];
    const work = async (item: number) => {
      maxRunning = Math.max(maxRunning, ++running);
      await turns(item);
      running--;
      return item;
    };
    for await (const result of mapConcurrently([9, 1, 5, 2, 1, 3], 3, work)) results.push(result);
    expect([results, maxRunning]).toEqual([[9, 1, 5, 2, 1, 3], 3]);
  });

  it('takes no more items after the consumer stops', async () => {
    const taken: number[] = [];
    const results = mapConcurrently(endless(taken), 2, () => turns(1));
    await results.next();
    await results.return(undefined);
    const count = taken.length;
    await turns(5);
    expect(taken).toHaveLength(count);
  });

  it('throws the first error, and takes no more items', async () => {
    const taken: number[] = [];
    const work = async (item: number) => {
      await turns(item === 0 ? 10 : 1);
      if (item === 1) throw new Error('item 1');
    };
    await expect(forEachConcurrently(endless(taken), 2, work)).rejects.toThrow('item 1');
    expect(taken).toEqual([0, 1]);
  });
});
