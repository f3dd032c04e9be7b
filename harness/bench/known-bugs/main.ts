// `npm run bench:known-bugs -- [--system NAME] [--cpu 10m] [--seeds 1,1001,2001] [--against CHECKOUT] [--cache DIR] [--out DIR]`:
// which published bugs `faultline fuzz` finds, and after how much CPU time.

import { existsSync } from 'node:fs';
import { chmod, mkdir, mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import type { TrialLine } from '../../campaigns/fuzz/trial-line.ts';
import { errorText } from '../../core/error-text.ts';
import { UsageError } from '../../core/errors.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { unknownName } from '../../core/unknown-name.ts';
import { durationMs } from '../../plan/flags/duration.ts';
import { separated } from '../../plan/flags/flag-values.ts';
import { parseSeed } from '../../plan/settings/value-types.ts';
import { installLibraries, installPackage, installTemplate } from './install-package.ts';
import { type Campaign, campaigns, type Directories } from './known-bugs.ts';
import { type CampaignResult, runCampaign } from './run-campaign.ts';
import { type Comparison, campaignRows, seconds, totalRows } from './summarize.ts';

/** This module runs from dist/. Simulated programs can see the checkout, wherever it is. */
const checkout = fileURLToPath(new URL('../../../../', import.meta.url));
const defaultCache = join(checkout, 'faultline-runs', 'known-bugs-packages');
const sources = join(checkout, 'harness/bench/known-bugs');

const print = (text: string): void => void process.stdout.write(`${text}\n`);
const note = (text: string): void => void process.stderr.write(`${text}\n`);

interface Options {
  readonly chosen: readonly Campaign[];
  readonly directories: Directories;
  /** The campaigns go into a new directory in this one. */
  readonly out: string;
  readonly budgetMs: number;
  readonly firstSeeds: readonly number[];
  /** The command line of the reference build. */
  readonly reference: string | undefined;
}

function readOptions(): Options {
  const { values } = parseArgs({
    options: {
      system: { type: 'string', default: '' },
      cpu: { type: 'string', default: '10m' },
      seeds: { type: 'string', default: '1,1001,2001' },
      against: { type: 'string' },
      cache: { type: 'string', default: defaultCache },
      out: { type: 'string', default: tmpdir() },
    },
  });
  const { system, against } = values;
  const directories = { sources, cache: resolve(values.cache) };
  const all = campaigns(directories);
  const exact = all.filter(({ name }) => name === system);
  const chosen = exact.length > 0 ? exact : all.filter(({ name }) => name.startsWith(system));
  const names = all.map(({ name }) => name);
  if (chosen.length === 0) throw unknownName('--system', system, names);
  const reference = against && resolve(against, 'dist/harness/cli/main.js');
  if (reference !== undefined && !existsSync(reference))
    throw new UsageError(`--against: ${against} is not a built checkout; run "npm ci" there`);
  const firstSeeds = separated(values.seeds).map((seed) => parseSeed(seed, 'seeds'));
  return {
    chosen,
    directories,
    out: resolve(values.out),
    budgetMs: durationMs('cpu', values.cpu),
    firstSeeds,
    reference,
  };
}

/** The builds take turns, so that a change in the machine's load affects both. */
async function compare(
  campaign: Campaign,
  { directories, budgetMs, firstSeeds, reference }: Options,
  root: string,
): Promise<Comparison> {
  const env = {
    ...(await installPackage(campaign.package, directories.cache)),
    ...(await installTemplate(campaign, directories)),
  };
  await installLibraries(campaign, directories);
  const run = (build: string, tool: string, firstSeed: number) => {
    const name = `${campaign.name}-${build}-${firstSeed}`;
    const onTrial = ({ seed, workload, faults = [], isUnknown, finding }: TrialLine, cpuMs: number): void =>
      note(
        `${name} ${seconds(cpuMs)}, seed ${seed}, ${workload} under ${faults.join(',')}: ${finding?.summary.slice(0, 120) ?? (isUnknown ? 'unknown' : 'valid')}`,
      );
    return runCampaign(campaign, { tool, firstSeed, directory: join(root, name), env, budgetMs, onTrial });
  };
  const results = { own: [] as CampaignResult[], reference: [] as CampaignResult[] };
  for (const firstSeed of firstSeeds) {
    results.own.push(await run('own', scriptPath('harness/cli/main.ts'), firstSeed));
    if (reference !== undefined && campaign.isFixed !== true)
      results.reference.push(await run('reference', reference, firstSeed));
  }
  return { campaign, ...results };
}

async function main(options: Options): Promise<number> {
  await mkdir(options.out, { recursive: true });
  const root = await mkdtemp(join(options.out, 'faultline-known-bugs-'));
  await chmod(root, 0o755);
  let exitCode: number = exitCodes.valid;
  const comparisons: Comparison[] = [];
  for (const campaign of options.chosen) {
    try {
      const comparison = await compare(campaign, options, root);
      comparisons.push(comparison);
      print(campaignRows(comparison).join('\n'));
      if (campaign.isFixed && comparison.own.some(({ found }) => found.size > 0))
        exitCode = exitCodes.violation;
    } catch (error) {
      print(`${campaign.name}: not run: ${errorText(error)}`);
      exitCode ||= exitCodes.harnessFailure;
    }
  }
  for (const row of totalRows(comparisons)) print(row);
  return exitCode;
}

try {
  process.exitCode = await main(readOptions());
} catch (error) {
  note(errorText(error));
  process.exitCode = exitCodes.usage;
}
