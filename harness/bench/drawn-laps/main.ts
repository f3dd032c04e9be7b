// `npm run bench:laps -- [--runs 10000]`: how often the comparison of laps accuses a store that fails a steady share of its calls, and how
// often it finds a rise. Each steady share gets that many runs, and each rise a tenth of them.

import { parseArgs } from 'node:util';
import { UsageError } from '../../core/errors.ts';
import { rising, risingOnOneNode, type Score, type Store, scoreOf, steady } from './draw-run.ts';

const maxFalseAlarms = 1 / 10_000;
const minFound = 19 / 20;
const steadyPercents = [0, 1, 3, 5, 10, 20, 35, 50];

const { values } = parseArgs({ options: { runs: { type: 'string', default: '10000' } } });
if (!/^[1-9]\d*$/.test(values.runs)) throw new UsageError('--runs must be a positive integer');
const steadyRuns = Number(values.runs);
const risingRuns = Math.ceil(steadyRuns / 10);

let seed = 0;
function measure(name: string, store: Store, runs: number): Score {
  const score = scoreOf(store, runs, ++seed);
  const { invalid, unknown, calls } = score;
  process.stdout.write(
    `${name}: ${invalid} invalid and ${unknown} unknown of ${runs}, with ${Math.round(calls / runs)} calls each\n`,
  );
  return score;
}

const found = measure('3% to 15%', rising(0.03, 0.15), risingRuns).invalid;
measure('3% to 15% on one node', risingOnOneNode(0.03, 0.15), risingRuns);
measure('3% to 15% without a pin', { ...rising(0.03, 0.15), isUnpinned: true }, risingRuns);
let falseAlarms = 0;
for (const percent of steadyPercents)
  falseAlarms += steadyRuns - measure(`steady at ${percent}%`, steady(percent / 100), steadyRuns).valid;
const isMet =
  falseAlarms < maxFalseAlarms * steadyRuns * steadyPercents.length && found >= minFound * risingRuns;
process.exitCode = isMet ? 0 : 1;
