// A sample of `npm run bench:verdicts`, with every bug, habit and command.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { canSimulate } from '../../environments/simulator/native/simulator.fixture.ts';
import { type Combination, combinationAt, describeCombination } from './combinations.ts';
import { gradeOf } from './grade.ts';
import { compileStore, runCombination } from './run-combination.ts';

const sampleSize = 12;

const featuresOf = ({ bug, habits, accepted, command, isSharded, layout }: Combination) => [
  `${bug}`,
  layout,
  `${command} ${isSharded}`,
  ...habits.map((habit) => `${habit} ${bug === undefined}`),
  ...accepted.map((each) => `${each} ${bug === undefined}`),
];

/** Each combination adds the most features to those before it. They name their targets, so that every bug fires. */
function sample() {
  const all = Array.from({ length: 500 }, (_, i) => combinationAt(i + 1));
  const candidates = all.filter(({ nemesis }) => !nemesis.includes('kill') && nemesis.length <= 3);
  const seen = new Set<string>();
  const gain = (each: Combination) => featuresOf(each).filter((feature) => !seen.has(feature)).length;
  return Array.from({ length: sampleSize }, () => {
    const best = candidates.sort((a, b) => gain(b) - gain(a)).shift() as Combination;
    for (const feature of featuresOf(best)) seen.add(feature);
    return best;
  });
}

it('the sample has all eight bugs, and correct stores', () => {
  expect(new Set(sample().map(({ bug }) => bug)).size).toBe(9);
});

describe.skipIf(!canSimulate())('the verdict agrees with the store', { timeout: 600_000 }, () => {
  let root: string;
  let server: string;
  beforeAll(async () => {
    root = await mkdtemp(join(tmpdir(), 'faultline-verdicts-'));
    server = await compileStore(root);
  });
  afterAll(() => rm(root, { recursive: true, force: true }));

  it.each(sample().map((each, i) => [describeCombination(each), each, i] as const))(
    '%s',
    async (_, combination, i) => {
      const observation = await runCombination(combination, server, join(root, String(i)));
      const expected = combination.bug === undefined ? /^correct and valid/ : /^buggy/;
      expect(`${gradeOf(combination, observation)}\n${observation.output}`).toMatch(expected);
      expect(observation.fired).toEqual(expect.arrayContaining([...combination.accepted]));
    },
  );
});
