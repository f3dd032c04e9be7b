// The limit belongs to a process, so each of its cases is a process.

import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { compiled, isCompiled } from '../linearizability/threads/compiled-check.fixture.ts';
import { HeapGuard } from './heap-limit.ts';

const program = `
  const { heapLimitBytes } = await import('${compiled}budget/heap-limit.js');
  process.stdout.write(String(heapLimitBytes() / 2 ** 20));`;

function limitWith(options: string, ...flags: string[]): number {
  const env = { ...process.env, NODE_OPTIONS: options };
  const args = [...flags, '--input-type=module', '-e', program];
  return Number(execFileSync(process.execPath, args, { env, encoding: 'utf8' }));
}

it.skipIf(!isCompiled).each([
  ['', ['--max-old-space-size=60']],
  ['', ['--max_old_space_size=60', '--max-semi-space-size=64']],
  ['--max-semi-space-size=1 --max-old-space-size=60', []],
  ['--max-old-space-size=500', ['--max-old-space-size=70', '--max-old-space-size=60']],
])(
  'the heap limit is the old generation of the flags, whatever the young one is: %s %j',
  (options, flags) => {
    expect(limitWith(options, ...flags)).toBe(60);
  },
);

it.skipIf(!isCompiled)('the heap limit without a flag for the old generation is below the whole heap', () => {
  expect(limitWith('', '--max-heap-size=400')).toBeGreaterThan(300);
  expect(limitWith('', '--max-heap-size=400')).toBeLessThan(400);
});

function fakeHeap(live: number) {
  const heap = { live, garbage: 0, collections: 0 };
  const collect = () => void Object.assign(heap, { garbage: 0, collections: heap.collections + 1 });
  return { heap, guard: new HeapGuard(() => heap.live + heap.garbage, collect) };
}

it('has room again as soon as the search that filled the heap has ended', () => {
  const { heap, guard } = fakeHeap(0.85);
  expect(guard.isFull(0)).toBe(true);
  Object.assign(heap, { live: 0.1, garbage: 0.75 });
  expect(guard.isFull(0)).toBe(false);
});

it('does not collect for every key while the heap stays full', () => {
  const { heap, guard } = fakeHeap(0.85);
  expect(new Set(Array.from({ length: 1000 }, (_, now) => guard.isFull(now)))).toEqual(new Set([true]));
  expect(heap.collections).toBe(3);
});
