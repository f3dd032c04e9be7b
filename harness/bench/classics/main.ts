// `npm run bench:classics -- [WORD…] [--seed N] [--runs 10] [--other-runs 1] [--out DIR]`: how often each classic scenario convicts
// a store with its bug, and whether it passes correct stores.

import { randomInt } from 'node:crypto';
import { mkdir, mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { classicScenarios } from '../../../workloads/classic-scenarios.ts';
import { errorText } from '../../core/error-text.ts';
import { UsageError } from '../../core/errors.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { parseSeed } from '../../plan/settings/value-types.ts';
import { type ClassicResult, runClassic } from './run-classic.ts';
import { buggySubjects, type ClassicName, correctSubjects, type Subject } from './subjects.ts';

const minConvictedShare = 0.9;

interface Row {
  readonly goal: 'convicts' | 'passes' | 'misses';
  readonly scenario: ClassicName;
  readonly subject: Subject;
  readonly meetsGoal: (result: ClassicResult) => boolean;
}

const rows: readonly Row[] = [
  ...buggySubjects.map(
    (subject): Row => ({
      goal: 'convicts',
      scenario: subject.scenario,
      subject,
      meetsGoal: ({ signatures }) => signatures.some((each) => subject.symptoms.includes(each)),
    }),
  ),
  ...correctSubjects.flatMap((subject) =>
    classicScenarios.map(
      ({ name }): Row => ({
        goal: 'passes',
        scenario: name,
        subject,
        meetsGoal: ({ conclusion }) => conclusion === 'valid',
      }),
    ),
  ),
  ...buggySubjects.flatMap((subject) =>
    subject.control === undefined ? [] : controlRow(subject.control, subject),
  ),
];

/** An undetected mutant makes a run unknown, so the goal cannot be a valid run. */
function controlRow(scenario: ClassicName, subject: Subject): Row {
  return {
    goal: 'misses',
    scenario,
    subject,
    meetsGoal: ({ isFinished, signatures }) => isFinished && signatures.length === 0,
  };
}

const print = (text: string): void => void process.stdout.write(`${text}\n`);
const labelOf = ({ scenario, goal, subject }: Row): string => `${scenario} ${goal} ${subject.name}`;

/** Resolves to whether enough runs met the goal. */
async function measure(row: Row, seeds: readonly number[], out: string): Promise<boolean> {
  const startedAt = performance.now();
  const results: ClassicResult[] = [];
  for (const seed of seeds) results.push(await runClassic(row.scenario, row.subject, { seed, out }));
  const others = results.filter((result) => !row.meetsGoal(result));
  const met = results.length - others.length;
  const seconds = Math.round((performance.now() - startedAt) / 1_000);
  const seen = Map.groupBy(
    results.flatMap(({ signatures }) => signatures),
    (signature) => signature,
  );
  const counts = [...seen].map(([signature, { length }]) => `${signature} ${length}`);
  print(
    `${labelOf(row).padEnd(54)}${met} of ${results.length} in ${seconds} s  ${counts.join(', ')}`.trimEnd(),
  );
  for (const { conclusion, folder } of others) print(`  ${conclusion}: ${folder}`);
  return met >= results.length * (row.goal === 'convicts' ? minConvictedShare : 1);
}

function parseCount(flag: string, text: string): number {
  if (/^[1-9]\d*$/.test(text)) return Number(text);
  throw new UsageError(`--${flag} ${text}: must be a positive integer`);
}

async function main(): Promise<number> {
  const { values, positionals: words } = parseArgs({
    allowPositionals: true,
    options: {
      seed: { type: 'string', default: String(randomInt(1_000_000_000)) },
      runs: { type: 'string', default: '10' },
      'other-runs': { type: 'string', default: '1' },
      out: { type: 'string', default: tmpdir() },
    },
  });
  const firstSeed = parseSeed(values.seed, 'seed');
  const runs = parseCount('runs', values.runs);
  const otherRuns = parseCount('other-runs', values['other-runs']);
  const chosen = rows.filter((row) => words.every((word) => labelOf(row).split(' ').includes(word)));
  if (chosen.length === 0)
    throw new UsageError(`no row has all of these words; the rows are:\n${rows.map(labelOf).join('\n')}`);
  await mkdir(values.out, { recursive: true });
  const out = await mkdtemp(join(values.out, 'faultline-classics-'));
  print(`First seed: ${firstSeed}\nRuns: ${out}`);
  let hasFailed = false;
  for (const row of chosen) {
    const seeds = Array.from(
      { length: row.goal === 'convicts' ? runs : otherRuns },
      (_, at) => firstSeed + at,
    );
    if (!(await measure(row, seeds, out))) hasFailed = true;
  }
  return hasFailed ? exitCodes.violation : exitCodes.valid;
}

try {
  process.exitCode = await main();
} catch (error) {
  process.stderr.write(`${errorText(error)}\n`);
  process.exitCode = error instanceof UsageError ? exitCodes.usage : exitCodes.harnessFailure;
}
