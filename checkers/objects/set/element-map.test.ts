import { expect, it } from 'vitest';
import { canonicalJson, type Json } from '../../json.ts';
import { randomNumbers } from '../../random-numbers.ts';
import { ElementMap } from './element-map.ts';

it('agrees with a Map by canonical text, however far apart the integers are', () => {
  const others: readonly Json[] = [null, '1', [1], { a: 1 }, 0.5, -0, 0, 2 ** 31, -(2 ** 31), 2 ** 31 - 1];
  for (let seed = 1; seed <= 40; seed++) {
    const random = randomNumbers(seed);
    const below = (limit: number): number => Math.floor(random() * limit);
    const spread = 10 ** (1 + (seed % 5));
    const elements = Array.from({ length: 500 }, () =>
      below(10) === 0 ? (others[below(others.length)] as Json) : below(spread) - spread / 2,
    );
    const map = new ElementMap<number>();
    const expected = new Map<string, number>();
    expect(elements.map((element, at) => map.get(element) ?? map.add(element, at))).toEqual(
      elements.map((element, at) => expected.getOrInsert(canonicalJson(element), at)),
    );
    expect(map.values).toEqual([...expected.values()]);
  }
});
