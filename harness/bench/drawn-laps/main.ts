// `npm run bench:laps -- [--runs 10000]`: how soon the comparison of laps passes a store that fails a steady share of its calls, how often
// it accuses one, and how often it finds a broken one. Each steady store gets that many runs, and each broken one a tenth of them.

import { parseArgs } from 'node:util';
import { UsageError } from '../../core/errors.ts';
import {
  rising,
  risingOnOneNode,
  type Score,
  type Store,
  scoreOf,
  steady,
  withConflicts,
} from './draw-run.ts';

const maxFalseAlarms = 1 / 10_000;
const minPrompt = 19 / 20;
const minFound = 19 / 20;
const conflictPercents = [10, 20, 30, 40];
const errorPercents = [0, 0.5, 1];
const shortWarmUp = { warmUpCalls: 15 };

const { values } = parseArgs({ options: { runs: { type: 'string', default: '10000' } } });
if (!/^[1-9]\d*$/.test(values.runs)) throw new UsageError('--runs must be a positive integer');
const steadyRuns = Number(values.runs);
const risingRuns = Math.ceil(steadyRuns / 10);

let seed = 0;
function measure(name: string, store: Store, runs: number): Score {
  const score = scoreOf(store, runs, ++seed);
  const { invalid, prompt, calls } = score;
  process.stdout.write(
    `${name}: ${invalid} invalid and ${prompt} valid within two laps of ${runs}, with ${Math.round(calls / runs)} calls each\n`,
  );
  return score;
}

function measureWarmUps(name: string, store: Store, runs: number): readonly [Score, Score] {
  return [measure(name, store, runs), measure(`${name}, after 15 calls`, { ...store, ...shortWarmUp }, runs)];
}

const conflicting = conflictPercents.map((percent) =>
  measureWarmUps(`${percent}% conflicts`, withConflicts(steady(percent / 100)), steadyRuns),
);
const failing = errorPercents.map((percent) =>
  measure(`${percent}% other errors`, steady(percent / 100), steadyRuns),
);
const broken = [
  measure('a steady error in one write of three', { ...steady(1 / 3), failsOnlyWrites: true }, risingRuns),
  ...measureWarmUps('a new error in one call of eight', rising(0, 1 / 8), risingRuns),
  ...measureWarmUps('new conflicts in one write of four', withConflicts(rising(0, 1 / 4)), risingRuns),
  ...measureWarmUps('conflicts from 10% to 95%', withConflicts(rising(0.1, 0.95)), risingRuns),
  ...measureWarmUps('conflicts from 40% to 95%', withConflicts(rising(0.4, 0.95)), risingRuns),
];
// These have no goal.
measure('conflicts from 25% to 95% on one node', withConflicts(risingOnOneNode(0.25, 0.95)), risingRuns);
for (const percent of [2, 3, 5, 8]) measure(`${percent}% other errors`, steady(percent / 100), risingRuns);

const correct = [...conflicting.flat(), ...failing];
const falseAlarms = correct.reduce((sum, { invalid }) => sum + invalid, 0);
const isMet =
  falseAlarms < maxFalseAlarms * steadyRuns * correct.length &&
  // A short warm-up may have no conflict, and a new error must get its laps.
  conflicting.every(([{ prompt }]) => prompt >= minPrompt * steadyRuns) &&
  broken.every(({ invalid }) => invalid >= minFound * risingRuns);
process.exitCode = isMet ? 0 : 1;
