// `npm run bench:followers -- [--runs 20]`: the verdicts on drawn followers, and what the wait for them costs. Each kind of follower
// gets that many runs for each way in which its lag can show.

import { parseArgs } from 'node:util';
import { bytesText } from '../../core/bytes-text.ts';
import { UsageError } from '../../core/errors.ts';
import { Stream } from '../../core/random.ts';
import { type Cost, costUntil, finalAt, type Kind, kinds, type View } from './followers.ts';
import { waitForPosition } from './wait-for-position.ts';
import { waitForReads } from './wait-for-reads.ts';

interface Score {
  readonly kind: Kind;
  readonly wrong: number;
  readonly unknown: number;
}

const { values } = parseArgs({ options: { runs: { type: 'string', default: '20' } } });
if (!/^[1-9]\d*$/.test(values.runs)) throw new UsageError('--runs must be a positive integer');
const runs = Number(values.runs);

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);
const rounded = (number: number): string => Math.round(number).toLocaleString('en-US');

async function measure(kind: Kind, view: View): Promise<Score> {
  const random = Stream.of(1).fork(kind.name).source();
  const counts = { valid: 0, violation: 0, unknown: 0 };
  const costs: (Cost & { readonly seconds: number })[] = [];
  for (let run = 0; run < runs; run++) {
    const follower = kind.draw(random);
    const { conclusion, endedAt } =
      view === 'reads' ? waitForReads(follower) : await waitForPosition(follower, view);
    counts[conclusion === 'valid' || conclusion === 'violation' ? conclusion : 'unknown']++;
    costs.push({ ...costUntil(endedAt, follower), seconds: endedAt - finalAt });
  }
  const { valid, violation, unknown } = counts;
  const meanOf = (part: keyof (typeof costs)[number]): number => sum(costs.map((cost) => cost[part])) / runs;
  process.stdout.write(
    `${kind.name} (${view}): ${valid} valid, ${violation} invalid, ${unknown} unknown; the mean wait takes ` +
      `${rounded(meanOf('seconds'))} s, ${rounded(meanOf('systemCalls'))} system calls and ${bytesText(Math.round(meanOf('bytes')))}\n`,
  );
  return { kind, wrong: kind.isCorrect ? violation : valid, unknown };
}

const scores: Score[] = [];
for (const kind of kinds) for (const view of kind.views) scores.push(await measure(kind, view));

const count = (part: 'wrong' | 'unknown', isCorrect: boolean): number =>
  sum(scores.filter(({ kind }) => kind.isCorrect === isCorrect).map((score) => score[part]));
const [falseConvictions, falsePasses] = [count('wrong', true), count('wrong', false)];
process.stdout.write(
  `Of ${runs * scores.length} runs: ${falseConvictions} false convictions and ${falsePasses} false passes; ` +
    `${count('unknown', true)} correct and ${count('unknown', false)} broken followers are unknown\n`,
);
process.exitCode = falseConvictions + falsePasses === 0 ? 0 : 1;
