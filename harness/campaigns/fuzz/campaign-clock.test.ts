import { expect, it } from 'vitest';
import { CampaignClock, type CampaignLimits, type Standing } from './campaign-clock.ts';

const gate = {
  timeLimitMs: 60_000,
  budgetMs: Infinity,
  measuringMs: 20_000,
  isInGate: true,
  finishesOpening: false,
};
const lacking = { elapsedMs: 60_000, isUnknown: true, required: 10, decided: 6 };

it.each<[string, Partial<CampaignLimits>, Partial<Standing>, string | undefined]>([
  [
    'a gate lacks trials',
    {},
    {},
    '6 of 10 trials have reached a verdict, so the campaign goes on for about 40 s, and at most 2 min',
  ],
  ['its budget is short', { budgetMs: 70_000 }, {}, 'goes on for at most 10 s'],
  ['its budget is long', { budgetMs: 600_000 }, { elapsedMs: 300_000 }, 'at most 5 min'],
  ['it has taken three times its time', {}, { elapsedMs: 180_000 }, undefined],
  ['it has found a violation', {}, { isUnknown: false }, undefined],
  [
    'it lacks a fault',
    {},
    { decided: 10 },
    'the campaign has no verdict yet, so it goes on for at most 20 s',
  ],
  ['measuring has taken the time of a plain campaign', { isInGate: false }, {}, 'goes on for at most 20 s'],
  ['that campaign has made up for it', { isInGate: false }, { elapsedMs: 80_000 }, undefined],
])('says how long a campaign goes on if %s', (_, limits, standing, text) => {
  const why = new CampaignClock({ ...gate, ...limits }).whyLonger({ ...lacking, ...standing });
  expect(why).toEqual(text && expect.stringContaining(text));
});

it('has time for the missing trials after an opening that took longer than three times its time', () => {
  const clock = new CampaignClock({ ...gate, finishesOpening: true });
  clock.finishesOpening(500_000);
  expect(clock.whyLonger({ ...lacking, decided: 9, elapsedMs: 540_000 })).toContain(
    'about 60 s, and at most 16 min',
  );
  expect(clock.whyLonger({ ...lacking, decided: 9, elapsedMs: 1_500_000 })).toBeUndefined();
});

it('stops the running trials soon after the time is up, unless the verdict needs them', () => {
  const stopsAt = (decidedAtSeconds: number): number | undefined => {
    const clock = new CampaignClock(gate);
    return Array.from({ length: 300 }, (_, seconds) => seconds).find((seconds) =>
      clock.mustStop({ ...lacking, elapsedMs: 1_000 * seconds, isUnknown: seconds < decidedAtSeconds }),
    );
  };
  expect([10, 100, Infinity].map(stopsAt)).toEqual([65, 105, undefined]);
});

it.each<[string, Partial<CampaignLimits>, boolean]>([
  ['nothing', { finishesOpening: true }, true],
  ['a length that the user has set', {}, false],
  ['a budget that is used up', { finishesOpening: true, budgetMs: 90_000 }, false],
  ['a budget with time left', { finishesOpening: true, budgetMs: 110_000 }, true],
])('knows whether the opening goes on under %s', (_, limits, goesOn) => {
  expect(new CampaignClock({ ...gate, ...limits }).finishesOpening(100_000)).toBe(goesOn);
});
