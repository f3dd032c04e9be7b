import { expect, it } from 'vitest';
import { reseededAt, type Schedule, withShorterFaults } from './schedule.ts';

const schedule: Schedule = { injections: [], endMs: 5_000, stopClients: [], stopKeys: [], reseed: [] };

it('a new seed keeps the earlier ones, so that the run is unchanged up to it', () => {
  const first = reseededAt(schedule, 1_000, 7);
  expect(reseededAt(first, 2_000, 8).reseed).toEqual([
    ...first.reseed,
    ...reseededAt(schedule, 2_000, 8).reseed,
  ]);
});

it('halves long faults, whether a heal or the end of the run ends them', () => {
  const kill = { atMs: 4_000, tookMs: 10, f: 'kill' };
  const start = { atMs: 8_000, tookMs: 10, f: 'start' };
  const shorter = withShorterFaults({ ...schedule, injections: [[kill, start]], endMs: 9_000 });
  expect(shorter).toMatchObject({ injections: [[kill, { atMs: 6_005 }]], endMs: 7_005 });
  expect(shorter && withShorterFaults(shorter)).toBeUndefined();
  expect(withShorterFaults({ ...schedule, injections: [[kill]], endMs: 10_010 })?.endMs).toBe(7_010);
});

it('a new seed replaces those from its time on', () => {
  const later = reseededAt(reseededAt(schedule, 1_000, 7), 2_000, 8);
  expect(reseededAt(later, 1_000, 9)).toEqual(reseededAt(schedule, 1_000, 9));
});
