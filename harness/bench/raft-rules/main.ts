// `npm run bench:raft-bugs -- [--set tuning] [--only NAME] [--cpu 2m] [--seed 1] [--against CHECKOUT] [--out DIR]`:
// which of the store's injected bugs the default `faultline fuzz` campaign finds, and after how much CPU time.

import { existsSync } from 'node:fs';
import { cp, mkdir, mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { median } from '../../../checkers/median.ts';
import { errorText } from '../../core/error-text.ts';
import { UsageError } from '../../core/errors.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { unknownName } from '../../core/unknown-name.ts';
import { durationMs } from '../../plan/flags/duration.ts';
import { parseSeed } from '../../plan/settings/value-types.ts';
import type { Campaign } from '../known-bugs/known-bugs.ts';
import { runCampaign } from '../known-bugs/run-campaign.ts';
import { readBugSets } from './bug-sets.ts';

/** This module runs from dist/. */
const checkout = fileURLToPath(new URL('../../../../', import.meta.url));
const store = join(checkout, 'harness/bench/raft-rules/testdata');
const noBug = 'none';
/** With this prefix, the simulator takes the file for output. Otherwise a trial would be unknown, since no power loss reaches it. */
const traceFile = 'faultline-raft-triggers.log';
const campaign: Pick<Campaign, 'system' | 'bugs'> = {
  // A campaign could not turn off the pre-votes of most real stores either.
  system: ['--system', './store.mjs', '--settings', 'preVote=true'],
  bugs: [{ number: 1, about: 'any violation', matches: () => true }],
};

const print = (text: string): void => void process.stdout.write(`${text}\n`);

type Outcome =
  'found' | 'never triggered' | 'triggered and not seen' | 'no violation' | 'unexplained violation';

interface Measurement {
  readonly outcome: Outcome;
  /** The CPU time until the finding was printed, and until it was repeated and saved. Infinite if the bug was not found. */
  readonly printedMs: number;
  readonly confirmedMs: number;
}

interface Options {
  readonly bugs: readonly string[];
  /** The main module of the build to measure. */
  readonly tool: string;
  readonly budgetMs: number;
  readonly firstSeed: number;
  readonly out: string;
}

function readOptions(): Options {
  const { values } = parseArgs({
    options: {
      set: { type: 'string', default: 'tuning' },
      only: { type: 'string' },
      cpu: { type: 'string', default: '2m' },
      seed: { type: 'string', default: '1' },
      against: { type: 'string', default: checkout },
      out: { type: 'string', default: tmpdir() },
    },
  });
  const { set, only, against } = values;
  const sets = new Map(Object.entries({ ...readBugSets(store), none: [{ name: noBug }] }));
  const names = sets.get(set)?.map(({ name }) => name);
  if (names === undefined) throw unknownName('--set', set, [...sets.keys()]);
  if (only !== undefined && !names.includes(only)) throw unknownName('--only', only, names);
  const tool = resolve(against, 'dist/harness/cli/main.js');
  if (!existsSync(tool))
    throw new UsageError(`--against: ${against} is not a built checkout; run "npm ci" there`);
  return {
    bugs: only === undefined ? names : [only],
    tool,
    budgetMs: durationMs('cpu', values.cpu),
    firstSeed: parseSeed(values.seed, 'seed'),
    out: resolve(values.out),
  };
}

function classify(bug: string, wasTriggered: boolean, hasViolation: boolean): Outcome {
  if (wasTriggered) return hasViolation ? 'found' : 'triggered and not seen';
  if (hasViolation) return 'unexplained violation';
  return bug === noBug ? 'no violation' : 'never triggered';
}

/** Prints nothing about a finding, which would give a held-out bug away. */
async function measure(bug: string, directory: string, options: Options): Promise<Measurement> {
  await cp(store, directory, { recursive: true });
  const env = { RAFT_BUG: bug === noBug ? '' : bug, RAFT_BUG_TRACE: traceFile };
  const {
    found,
    cpuMs,
    printedCpuMs = Infinity,
    trials,
    others,
  } = await runCampaign(campaign, {
    ...options,
    directory,
    env,
    onTrial: () => {},
  });
  const outcome = classify(bug, existsSync(join(directory, traceFile)), found.size > 0);
  const failures = others.length > 0 ? `, harness failures: ${others.length}` : '';
  const [sighting] = outcome === 'found' ? found.values() : [];
  const times = sighting
    ? `printed after ${cpuText(printedCpuMs)}, confirmed after ${cpuText(sighting.cpuMs)}`
    : cpuText(cpuMs);
  print(`${bug.padEnd(30)}${outcome.padEnd(24)}${times}, trials: ${trials}${failures}`);
  return { outcome, printedMs: sighting ? printedCpuMs : Infinity, confirmedMs: sighting?.cpuMs ?? Infinity };
}

function cpuText(ms: number): string {
  return `${Math.round(ms / 1_000)} CPU s`;
}

/** The median includes the bugs that were not found, or finding a hard one would make it worse. */
function summaryOf(timesMs: readonly number[], budgetMs: number): string {
  const medianMs = median(timesMs);
  const middle = Number.isFinite(medianMs) ? cpuText(medianMs) : 'over the budget';
  const inTime = timesMs.filter((ms) => ms <= budgetMs).length;
  return `${inTime} of ${timesMs.length} within ${cpuText(budgetMs)}, median ${middle}`;
}

async function main(options: Options): Promise<number> {
  await mkdir(options.out, { recursive: true });
  const root = await mkdtemp(join(options.out, 'faultline-raft-bugs-'));
  const measurements: Measurement[] = [];
  for (const bug of options.bugs) {
    try {
      measurements.push(await measure(bug, join(root, bug), options));
    } catch (error) {
      print(`${bug}: not run: ${errorText(error)}`);
    }
  }
  const outcomes = measurements.map(({ outcome }) => outcome);
  for (const outcome of new Set(outcomes))
    print(`${outcome}: ${outcomes.filter((other) => other === outcome).length} of ${options.bugs.length}`);
  for (const event of outcomes.includes('found') ? (['printed', 'confirmed'] as const) : []) {
    const timesMs = measurements.map((each) => each[`${event}Ms`]);
    print(`${event}: ${summaryOf(timesMs, options.budgetMs)}`);
  }
  print(`Campaigns: ${root}`);
  if (outcomes.includes('unexplained violation')) return exitCodes.violation;
  return outcomes.length < options.bugs.length ? exitCodes.harnessFailure : exitCodes.valid;
}

try {
  process.exitCode = await main(readOptions());
} catch (error) {
  process.stderr.write(`${errorText(error)}\n`);
  process.exitCode = exitCodes.usage;
}
