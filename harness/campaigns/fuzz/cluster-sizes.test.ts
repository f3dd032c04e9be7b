import { expect, it } from 'vitest';
import { nodesOfTests } from '../gate/nodes-of-tests.ts';
import { undrawnSizes } from './cluster-sizes.ts';
import { type FuzzOptions, validateFuzzOptions } from './fuzz-options.ts';
import { drawTest } from './store/draw-test.ts';
import { storeSearch } from './store/store-search.ts';

async function trialsOf(options: FuzzOptions) {
  const search = await storeSearch({
    ...options,
    system: 'register',
    environment: 'sim',
    workload: 'register',
  });
  return Array.from({ length: 60 }, (_, i) => drawTest(search, i + 1));
}

it.each([
  [[3], [3]],
  [
    [7, 3, 4],
    [3, 4, 7],
  ],
  [[1, 3], [3]],
  [[1], [1]],
])('the sizes %j give trials of %j nodes, and the others are named', async (sizes, expected) => {
  expect(new Set((await trialsOf({ sizes })).map(({ nodes }) => nodes))).toEqual(new Set(expected));
  expect(undrawnSizes({ sizes })).toHaveLength(sizes.length - expected.length);
});

it('three and five nodes give the default trials', async () => {
  expect(await trialsOf({ sizes: [3, 5] })).toEqual(await trialsOf({}));
});

it.each([{ sizes: [] }, { sizes: [0] }, { sizes: [2.5] }, { sizes: [3], nodes: 3 }])(
  'refuses %j',
  (options) => {
    expect(() => validateFuzzOptions(options)).toThrow(/sizes/);
  },
);

it('keeps the default sizes for a test beyond their limit', () => {
  expect(nodesOfTests([{ workload: 'broadcast', nodes: 25 }], {})).toEqual({ sizes: [3, 5] });
});
