import { expect, it } from 'vitest';
import { paperRules } from '../rules.ts';
import { reachedByAll } from './quorum.ts';

it.each([
  { sets: [['a', 'b', 'c']], reached: 7 },
  { sets: [['a', 'b', 'c'], ['d']], reached: 2 },
  { sets: [['c'], ['a', 'b', 'c']], reached: 1 },
  { sets: [['a', 'b', 'c'], []], reached: 0 },
])('a majority of each of the sets $sets has reached $reached', ({ sets, reached }) => {
  const values = new Map(Object.entries({ a: 9, b: 7, c: 1, d: 2 }));
  expect(reachedByAll(sets, (id) => values.get(id) ?? 0, paperRules.isQuorum)).toBe(reached);
});
