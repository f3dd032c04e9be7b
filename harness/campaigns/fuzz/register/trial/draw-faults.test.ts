import { expect, it } from 'vitest';
import { Stream } from '../../../../core/random.ts';
import { faultNames } from '../../../../nemesis/registry.ts';
import { drawFaults, excludedFaults } from './draw-faults.ts';

it('every registered fault is either drawn or excluded with a reason', () => {
  const drawn = new Set(
    Array.from({ length: 500 }, (_, seed) => {
      const stream = Stream.of(seed);
      return drawFaults((what) => stream.fork(what).draw(0), undefined).nemesis;
    }).flat(),
  );
  expect(faultNames.filter((name) => !drawn.has(name)).toSorted()).toEqual(
    Object.keys(excludedFaults).toSorted(),
  );
});
