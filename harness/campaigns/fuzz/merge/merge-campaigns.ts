// Merges the shards of a fuzz campaign into one campaign, with copies of the runs that its report shows.

import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { openFile } from '../../../../checkers/open-file.ts';
import { defined } from '../../../core/defined.ts';
import { realPathIn } from '../../../run-directory/file-in-directory.ts';
import { type Campaign, campaignFormat, concludeCampaign } from '../campaign.ts';
import { copyRun, runNamer, trialsFile, writeFinishedCampaign } from '../campaign-directory.ts';
import { readTrial } from '../corpus.ts';
import { mergeCoverage } from '../coverage/function-coverage.ts';
import { mergeMissedOpenings } from '../missed-opening.ts';
import { TrialRunner } from '../register/trial/trial-runner.ts';
import { Tally } from '../tally.ts';
import type { CampaignPlan, TrialLine } from '../trial-line.ts';
import { originalOf, whatIsMissing } from './missing-shards.ts';
import type { ShardResult } from './read-shards.ts';
import { trialLines } from './read-trial-lines.ts';

/** For files of trials none of which begins with a plan. */
const unknownPlan: CampaignPlan = {
  system: 'an unrecorded system',
  environment: 'sim',
  seeds: 'unrecorded',
  minTrials: 1,
  id: '',
  flags: {},
  goals: [],
  space: {},
};

/** Writes the merged campaign to `directory`. */
export async function mergeCampaigns(shards: readonly ShardResult[], directory: string): Promise<Campaign> {
  const { shard: _, ...plan } = shards.find((each) => each.plan !== undefined)?.plan ?? unknownPlan;
  const tally = new Tally();
  const nameRun = runNamer();
  const sources = new Map<string, string>();
  let elapsedMs = Math.max(0, ...shards.map(({ campaign }) => campaign?.elapsedMs ?? 0));
  await mkdir(directory, { recursive: true });
  await using merged = await openFile(join(directory, trialsFile), 'w');
  for (const shard of shards) {
    const isCopy = originalOf(shard, shards) !== shard;
    for await (const found of trialLines(shard.trialsPath)) {
      // A second copy of a shard adds no trials, but it cannot hide a violation either.
      if (found === undefined || (isCopy && (found.finding === undefined || !tally.isExample(found))))
        continue;
      const { run: _run, campaign: _plan, totalTrials: _total, ...trial } = found;
      const source = await sourceOf(found, shard);
      const line: TrialLine = source === undefined ? trial : { ...trial, run: nameRun(found.seed) };
      if (source !== undefined) sources.set(line.run ?? '', source);
      tally.add(line);
      elapsedMs = Math.max(elapsedMs, found.atMs ?? 0);
      await merged.write(`${JSON.stringify(line)}\n`);
    }
  }
  const totals = tally.totals(plan.space);
  await collectRuns(tally.keptRuns(), sources, directory);
  const functions = mergeCoverage(shards.flatMap((each) => each.campaign?.functions ?? []));
  const timings = shards.flatMap((each) => each.campaign?.timing ?? []);
  const isScaledAlike = new Set(timings.map((timing) => JSON.stringify(timing))).size <= 1;
  const campaign = concludeCampaign({
    format: campaignFormat,
    startedAt: new Date().toISOString(),
    plan,
    ended: 'finished',
    missing: [...whatIsMissing(shards)],
    omissions: shards.flatMap((each) => each.campaign?.omissions ?? []),
    notes: [
      ...new Set(shards.flatMap((each) => each.campaign?.notes ?? [])),
      ...(isScaledAlike
        ? []
        : ['the shards measured different timings, so each scaled its trials to its own']),
    ],
    elapsedMs,
    ...totals,
    ...defined({
      timing: timings[0],
      missedOpening: mergeMissedOpenings(shards.flatMap((each) => each.campaign?.missedOpening ?? [])),
    }),
    ...(functions.length > 0 && { functions }),
  });
  await writeFinishedCampaign(directory, campaign);
  return campaign;
}

/** The trial's run directory or trial file, if it is on this machine. Lines are untrusted, so nothing else is ever copied. */
async function sourceOf(
  { run, kept }: TrialLine,
  { path, campaign }: ShardResult,
): Promise<string | undefined> {
  const source = campaign === undefined ? kept : run && (await realPathIn(path, run));
  if (source === undefined || source === '') return undefined;
  if (existsSync(join(source, 'run.json'))) return source;
  return readTrial(source).then(
    () => source,
    () => undefined,
  );
}

async function collectRuns(
  runs: ReadonlySet<string>,
  sources: ReadonlyMap<string, string>,
  directory: string,
): Promise<void> {
  await using runner = new TrialRunner();
  for (const [run, source] of [...sources].filter(([each]) => runs.has(each))) {
    if (existsSync(join(source, 'run.json'))) await copyRun(source, join(directory, run));
    else {
      const { trial, scenario } = await readTrial(source);
      await runner.run({ trial, scenario, saveAs: join(directory, run) });
    }
  }
}
