// `npm run bench:verdicts -- [--from 1] [--count 500] [--jobs N] [--against CHECKOUT]`: how often `test`, `fuzz`, `gate` and `merge`
// give a wrong verdict on a store whose bugs are known, or hide what it did. With --against, it measures that built checkout instead.

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import pMap from 'p-map';
import { UsageError } from '../../core/errors.ts';
import { jobsForAllCores } from '../../core/workers/job-count.ts';
import { combinationAt, describeCombination } from './combinations.ts';
import { badGrades, type Grade, goodGrades, gradeOf, hiddenEvents, passes, unknownShares } from './grade.ts';
import { compileStore, runCombination } from './run-combination.ts';

const print = (text: string): void => void process.stdout.write(`${text}\n`);

const { values } = parseArgs({
  options: {
    from: { type: 'string', default: '1' },
    count: { type: 'string', default: '500' },
    jobs: { type: 'string', default: String(jobsForAllCores()) },
    against: { type: 'string' },
  },
});

function positiveInteger(flag: 'from' | 'count' | 'jobs'): number {
  if (/^[1-9]\d*$/.test(values[flag])) return Number(values[flag]);
  throw new UsageError(`--${flag} must be a positive integer`);
}

const numbers = Array.from({ length: positiveInteger('count') }, (_, i) => positiveInteger('from') + i);
const cli = values.against && resolve(values.against, 'dist/harness/cli/main.js');
const root = await mkdtemp(join(tmpdir(), 'faultline-verdicts-'));
const server = await compileStore(root);
const surprises: readonly Grade[] = [...badGrades, 'correct but unknown', 'buggy and unknown'];

async function measure(number: number): Promise<Grade> {
  const combination = combinationAt(number);
  const directory = join(root, String(number));
  const observation = await runCombination(combination, server, directory, cli);
  const grade = gradeOf(combination, observation);
  const hidden = hiddenEvents(observation).map((name) => ` (hides ${name})`);
  print(`${number}: ${grade}${hidden.join('')}: ${describeCombination(combination)}`);
  if (surprises.includes(grade)) await writeFile(join(directory, 'output.txt'), observation.output);
  else await rm(directory, { recursive: true });
  return grade;
}

const grades = await pMap(numbers, measure, { concurrency: positiveInteger('jobs') });
const count = (...wanted: readonly Grade[]): number =>
  grades.filter((grade) => wanted.includes(grade)).length;
print('');
for (const grade of [...goodGrades, ...badGrades]) print(`${String(count(grade)).padStart(5)}  ${grade}`);
for (const [kind, share] of Object.entries(unknownShares(grades)))
  print(`${(100 * share).toFixed(1)}% of the ${kind} stores are unknown`);
if (count(...surprises) === 0) await rm(root, { recursive: true });
else print(`The runs of these, and of all wrong verdicts, are in ${root}`);
process.exitCode = passes(grades) ? 0 : 1;
