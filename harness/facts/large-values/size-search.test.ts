import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import type { Op } from '../../../checkers/history/operation.ts';
import { pad } from '../../controller/interpreter/padding.ts';
import { largeKey } from './large-keys.ts';
import { isFinished, searchAfter, startSearch } from './size-search.ts';

const kib = 1024;
type Store = (bytes: number, earlier: readonly Write[]) => Op['type'];

interface Write {
  readonly bytes: number;
  readonly type: Op['type'];
}

function writesTo(store: Store, largeValueBytes = 400 * kib): readonly Write[] {
  const writes: Write[] = [];
  let search = startSearch({ largeValueBytes, additions: ['size-search'] });
  while (search !== undefined && !isFinished(search)) {
    const { bytes } = search.size;
    const type = store(bytes, writes);
    writes.push({ bytes, type });
    search = searchAfter(search, { index: 0, time: 0, process: 0, type, f: 'write', key: largeKey(1) });
  }
  return writes;
}

const limitedTo =
  (limit: number, refusal: Op['type']): Store =>
  (bytes) =>
    bytes <= limit ? 'ok' : refusal;
const sizesWith = (wanted: Op['type'], writes: readonly Write[]): readonly number[] =>
  writes.filter(({ type }) => type === wanted).map(({ bytes }) => bytes);

it.each<[number, Op['type'], number, number]>([
  [100_000, 'fail', 64 * kib, 86],
  [100_000, 'info', 64 * kib, 86],
  [300_000, 'info', 256 * kib, 22],
  [kib, 'fail', kib, 128],
  [20, 'fail', 16, 128],
])('finds a limit of %i bytes with three outcomes of the type %s', (limit, refusal, size, count) => {
  const writes = writesTo(limitedTo(limit, refusal));
  expect(sizesWith(refusal, writes)).toHaveLength(3);
  expect(sizesWith('ok', writes).filter((bytes) => bytes >= size)).toEqual(Array(count).fill(size));
});

it('writes no smaller value to a store that accepts the first', () => {
  const writes = writesTo(() => 'ok');
  expect(sizesWith('ok', writes)).toEqual(Array(14).fill(400 * kib));
});

it('returns to the full size after two failures that had another cause', () => {
  const writes = writesTo((_, { length }) => (length === 0 || length === 5 ? 'info' : 'ok'));
  expect(sizesWith('ok', writes).filter((bytes) => bytes === 400 * kib)).toHaveLength(14);
});

it('gives up on a store that accepts no string', () => {
  expect(
    sizesWith(
      'fail',
      writesTo(() => 'fail'),
    ),
  ).toEqual([400 * kib, 16, 16]);
});

it('does not fill the rest of a quota with smaller values', () => {
  const writes = writesTo((_, { length }) => (length < 4 ? 'ok' : 'fail'));
  expect(writes.map(({ bytes }) => bytes)).toEqual(Array(7).fill(400 * kib));
});

it.each([
  [400 * kib, Infinity],
  [400 * kib, 100_000],
  [50_000, Infinity],
])('exceeds 4 MiB after gzip with values of %i bytes and a limit of %d', (bytes, limit) => {
  const accepted = sizesWith('ok', writesTo(limitedTo(limit, 'fail'), bytes));
  const values = accepted.map((size, index) => pad(largeKey(index + 1), index + 1, size));
  expect(gzipSync(values.join(''), { level: 9 }).length).toBeGreaterThan(4 * kib * kib);
});
