import { expect, it } from 'vitest';
import { Dice } from '../linearizability/testing/random-model-history.fixture.ts';
import { PersistentMap } from './persistent-map.ts';

it.each([3, 40, 600])('agrees with a Map of %i names, and numbers only equal maps alike', (names) => {
  const dice = new Dice(names);
  const versions = [
    { map: PersistentMap.empty<string | number>(), plain: new Map<number, string | number>() },
  ];
  const numbers = new Map<string, number>();
  for (let i = 0; i < 1000; i++) {
    const before = dice.pick(versions.slice(-4));
    const [name, value] = [dice.below(names), dice.pick([undefined, 1, '1'])];
    const [map, plain] = [before.map.with(name, value), new Map(before.plain)];
    if (value === undefined) plain.delete(name);
    else plain.set(name, value);
    versions.push({ map, plain });
    const text = JSON.stringify([...plain].sort(([a], [b]) => a - b));
    expect(JSON.stringify(map.entries().sort(([a], [b]) => Number(a) - Number(b)))).toBe(text);
    expect([map.size, map.get(name), before.map.get(name)]).toEqual([
      plain.size,
      value,
      before.plain.get(name),
    ]);
    expect(map.number).toBe(numbers.getOrInsert(text, map.number));
  }
  expect(new Set(numbers.values()).size).toBe(numbers.size);
});
