// The search for the point of no return, against simulated bugs whose moment is known.

import { expect, it } from 'vitest';
import { randomNumbers } from '../../../../checkers/random-numbers.ts';
import { pointOfNoReturnText, riseWindow } from '../../../../reports/model/cause/point-of-no-return.ts';
import { timed } from '../../../plan/faults/variations.ts';
import type { Injection, Schedule } from '../schedule.ts';
import { sampleReruns } from './sample-reruns.ts';

const provenMs = 20_000;
const seeds = Array.from({ length: 100 }, (_, i) => i + 1);

type Chance = (reseededAtMs: number, schedule: Schedule) => number;

async function search(chance: Chance, seed: number, maxRuns = 40, injections: readonly Injection[] = []) {
  const random = randomNumbers(seed);
  let runs = 0;
  const reruns = await sampleReruns({
    schedule: { injections, endMs: provenMs, stopClients: [], stopKeys: [], reseed: [] },
    provenMs,
    hintsMs: [],
    jobs: 2,
    runsLeft: () => maxRuns - runs,
    async fails(schedule) {
      runs++;
      return random() < chance(timed('reseed', schedule.reseed).at(-1)?.[1] ?? Number.NaN, schedule);
    },
    onSample: () => {},
  });
  expect(runs).toBeLessThanOrEqual(maxRuns);
  return { window: riseWindow(reruns), text: pointOfNoReturnText(reruns) };
}

it.each([
  { before: 0, after: 1, maxRuns: 25, minFound: 100 },
  // At this rate, one in nine confirmations sees too many early failures.
  { before: 0.15, after: 1, maxRuns: 40, minFound: 75 },
  { before: 0.05, after: 0.95, maxRuns: 40, minFound: 70 },
])('finds a jump from $before to $after in $maxRuns runs', async ({ before, after, maxRuns, minFound }) => {
  let [found, wrong] = [0, 0];
  for (const seed of seeds) {
    const momentMs = 150 * seed + 7;
    const { window } = await search((ms) => (ms < momentMs ? before : after), seed, maxRuns);
    if (window?.isSharp !== true) continue;
    if (window.from.atMs < momentMs && momentMs <= window.toMs) found++;
    else wrong++;
  }
  expect(found).toBeGreaterThanOrEqual(minFound);
  expect(wrong).toBeLessThanOrEqual(1);
});

it('rarely reports a sharp window if the probability rises steadily', async () => {
  let sharp = 0;
  for (const seed of seeds) if ((await search((ms) => ms / provenMs, seed)).window?.isSharp) sharp++;
  expect(sharp).toBeLessThanOrEqual(1);
});

it('finds the deciding fault if the faults cause the violation with any seed', async () => {
  const injections = [3_000, 7_000, 12_000].map((atMs) => [{ atMs, tookMs: 0, f: 'kill' }]);
  const { text } = await search((_, schedule) => Number(schedule.injections.length >= 2), 1, 25, injections);
  expect(text).toMatch(/between 6\.995 s and 7\.020 s\..* with all faults, 4 of 4/);
});

it('says so if the violation is certain from the start, or the budget is too small', async () => {
  expect((await search(() => 1, 1)).text).toMatch(/^No point of no return was found.* 0\.000 s, 6 of 6/);
  expect((await search(() => 0, 1, 3)).text).toBe(
    'The point of no return is unknown: 3 reruns cannot locate it.',
  );
});
