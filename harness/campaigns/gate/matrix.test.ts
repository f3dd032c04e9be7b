import { describe, expect, it } from 'vitest';
import { argvOf, combinationsOf, interleaved, seedsOf } from './matrix.ts';

const matrix = {
  workloads: ['register', 'set'],
  axes: { env: ['sim'], nemesis: ['partition,kill', 'pause'] },
  seeds: [1, 2],
  flags: { 'time-limit': '5s', 'cut-clients': true, keep: false },
};

describe('combinationsOf', () => {
  it('makes every combination once, all with the first seed before the second', () => {
    const combinations = combinationsOf(matrix, 1);
    expect(combinations.map(({ workload, flags, seed }) => [workload, flags['nemesis'], seed])).toEqual(
      [1, 2].flatMap((seed) =>
        ['register', 'set'].flatMap((workload) =>
          ['partition,kill', 'pause'].map((nemesis) => [workload, nemesis, seed]),
        ),
      ),
    );
  });

  it('gives each its command', () => {
    const [first] = combinationsOf(matrix, 1);
    expect(first && argvOf(first).join(' ')).toBe(
      'test register --env sim --nemesis partition,kill --time-limit 5s --cut-clients --seed 1',
    );
  });
});

it('interleaved alternates between lists', () => {
  expect(interleaved([[1, 2, 3], [4], [], [5, 6]])).toEqual([1, 4, 5, 2, 6, 3]);
});

describe('seedsOf', () => {
  it.each([
    ['7', [7]],
    ['1..3', [1, 2, 3]],
    ['5, 1..2,5', [5, 1, 2]],
  ])('%s', (text, seeds) => expect(seedsOf(text)).toEqual(seeds));

  it.each(['', '3..1', '1..1000000000', 'x', '1,', '-1'])('refuses "%s"', (text) => {
    expect(() => seedsOf(text)).toThrow(/^--seeds: ".*"; allowed: /);
  });
});
