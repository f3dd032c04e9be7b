import { expect, it } from 'vitest';
import { canonicalJson, type Json } from '../json.ts';
import { randomNumbers } from '../linearizability/testing/random-history.fixture.ts';
import { Dictionary } from './value-dictionary.ts';

const leaves: readonly Json[] = [null, true, false, 0, -0, 1, -1, 1.5, 2 ** 40, '', '1', 'a'];
const names = ['a', 'b', '10', '9', '__proto__', 'constructor', 'c', 'd', 'e', 'f', 'g'];

function randomValue(next: () => number, depth: number): Json {
  const below = (bound: number): number => Math.floor(next() * bound);
  const kind = depth === 0 ? 0 : below(3);
  if (kind === 0) return leaves[below(leaves.length)]!;
  const items = Array.from({ length: below(below(30) === 0 ? 30 : 3) }, () => randomValue(next, depth - 1));
  if (kind === 1) return items;
  return Object.fromEntries(items.map((item) => [names[below(names.length)], below(9) ? item : undefined]));
}

it('gives two values the same number exactly if they have the same canonical text', () => {
  const next = randomNumbers(1);
  const dictionary = new Dictionary();
  const [numbers, texts] = [new Map<string, number>(), new Map<number, string>()];
  for (let count = 0; count < 5000; count++) {
    const value = randomValue(next, 3);
    const [id, text] = [dictionary.intern(value), canonicalJson(value)];
    expect([numbers.getOrInsert(text, id), texts.getOrInsert(id, text)]).toEqual([id, text]);
    expect(JSON.stringify(dictionary.get(id))).toBe(JSON.stringify(JSON.parse(text)));
  }
});

it('tells apart objects that have the same hash', () => {
  const dictionary = new Dictionary();
  // These two texts collide.
  const values = ['costarring', 'liquid'].flatMap((text) => [{ a: text }, { [text]: 1 }]);
  expect(new Set(values.map((value) => dictionary.intern(value))).size).toBe(values.length);
});

it('keeps a frozen copy, and leaves the original alone', () => {
  const dictionary = new Dictionary();
  const value = { list: [{ a: 1 }] };
  const copy = dictionary.get(dictionary.intern(value)) as typeof value;
  value.list[0]!.a = 2;
  expect(copy).toEqual({ list: [{ a: 1 }] });
  expect([copy, copy.list, copy.list[0]].every(Object.isFrozen)).toBe(true);
});

it.each([
  [[1, 2, Number.NaN], 'not a JSON value: NaN'],
  [{ a: new Date(0) }, 'not a JSON value: an instance of Date'],
  [[1, 2, undefined], 'not a JSON value: undefined'],
  [JSON.parse('['.repeat(101) + ']'.repeat(101)), 'a value nested deeper than 100 levels'],
])('rejects value %#, which is not JSON', (value, message) => {
  expect(() => new Dictionary().intern(value as Json)).toThrow(new TypeError(message));
});
