import { expect, it } from 'vitest';
import { mergeMissedOpenings, missedOpening, openingOmissions } from './missed-opening.ts';

const first = { opening: ['power loss'], lengthMs: 10_000 };
const drawn = { lengthMs: 20_000 };
const outage = { opening: ['isolated leader', 'long outage'], lengthMs: 40_000 };

it('estimates the time for the rest of the opening from the pace so far, with the trials that come before it', () => {
  expect(missedOpening([first], [outage], 30_000)).toEqual({ parts: outage.opening, neededMs: 240_000 });
  expect(missedOpening([first], [drawn, outage, drawn], 30_000)?.neededMs).toBe(300_000);
  expect(missedOpening([first], [outage], 2_000)?.neededMs).toBe(20_000);
});

it('misses nothing if only drawn trials are left', () => {
  expect(missedOpening([first], [drawn], 30_000)).toBeUndefined();
  expect(openingOmissions(mergeMissedOpenings([]))).toEqual([]);
});

it('names the parts of all shards, and the time of the slowest', () => {
  const missed = mergeMissedOpenings([
    { parts: ['isolated leader'], neededMs: 60_000 },
    { parts: ['long outage'], neededMs: 180_000 },
  ]);
  const [omission] = openingOmissions(missed);
  expect(omission?.name).toBe('the opening\'s "isolated leader" and "long outage"');
  expect(omission?.why).toContain('--for 3m would cover');
});
