import { expect, it } from 'vitest';
import { reseededAt, type Schedule } from './schedule.ts';

const schedule: Schedule = { injections: [], endMs: 5_000, stopClients: [], stopKeys: [], reseed: [] };

it('a new seed keeps the earlier ones, so that the run is unchanged up to it', () => {
  const first = reseededAt(schedule, 1_000, 7);
  expect(reseededAt(first, 2_000, 8).reseed).toEqual([
    ...first.reseed,
    ...reseededAt(schedule, 2_000, 8).reseed,
  ]);
});

it('a new seed replaces those from its time on', () => {
  const later = reseededAt(reseededAt(schedule, 1_000, 7), 2_000, 8);
  expect(reseededAt(later, 1_000, 9)).toEqual(reseededAt(schedule, 1_000, 9));
});
