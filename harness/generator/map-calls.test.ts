import { expect, test } from 'vitest';
import { pipe } from './generator.ts';
import { filter, map } from './map-calls.ts';
import { invocations, perfect, quick } from './simulate.ts';
import { fromFunction, repeat } from './sources.ts';

const numbers = fromFunction((n) => (n < 6 ? { f: 'write', value: n } : undefined));

test('map changes each call', () => {
  const plan = pipe(
    numbers,
    map((call) => ({ ...call, f: 'add', key: 'k' })),
  );
  const ops = invocations(quick(plan));
  expect(ops.map((op) => [op.f, op.key, op.value])).toEqual([0, 1, 2, 3, 4, 5].map((n) => ['add', 'k', n]));
});

test('filter leaves out the other calls', () => {
  const plan = pipe(
    numbers,
    filter((call) => Number(call.value) % 2 === 1),
  );
  expect(invocations(perfect(plan)).map((op) => op.value)).toEqual([1, 3, 5]);
});

test('a filter that accepts no call of an endless generator is an error', () => {
  expect(() =>
    quick(
      pipe(
        repeat({ f: 'read' }),
        filter(() => false),
      ),
    ),
  ).toThrow('rejected 100000 calls');
});
