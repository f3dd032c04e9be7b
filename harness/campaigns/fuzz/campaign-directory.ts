// A campaign's directory: campaign.json, trials.jsonl, the reports, and in runs/ the run directories of its examples.

import { existsSync } from 'node:fs';
import { lstat, readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { copyDirectory } from '../../core/copy-directory.ts';
import { UsageError } from '../../core/errors.ts';
import { writeJsonAtomically } from '../../core/write-atomically.ts';
import { jsonOf, shaped } from '../../plan/config/json-text.ts';
import { migrateCampaign } from '../../stored/campaign.ts';
import { readCauses } from '../runner/found-causes.ts';
import { writeDocument } from '../runner/write-document.ts';
import { type Campaign, campaignFormat, campaignShape } from './campaign.ts';
import { campaignDocument } from './reports/campaign-document.ts';
import { shownTrial } from './reports/campaign-facts.ts';
import { findingPictures, type RunDetails, wrongResultsOf } from './reports/finding-pictures.ts';

/** The directory that holds campaigns below the results, and the campaign's directory in a gate's. */
export const campaignKind = 'fuzz';
export const campaignFile = 'campaign.json';
export const trialsFile = 'trials.jsonl';

export function isCampaignDirectory(path: string): boolean {
  return existsSync(join(path, campaignFile));
}

/** Writes campaign.json and the reports. Synchronous, so that it also works after a second Ctrl-C. */
export function writeCampaign(directory: string, campaign: Campaign, details?: RunDetails): void {
  writeJsonAtomically(join(directory, campaignFile), campaign);
  writeDocument(campaignDocument(campaign, directory, details));
}

/** Like `writeCampaign`, with the pictures and causes of its findings. */
export async function writeFinishedCampaign(directory: string, campaign: Campaign): Promise<void> {
  writeCampaign(directory, campaign, await readRunDetails(campaign, directory));
}

export async function readRunDetails(campaign: Campaign, directory: string): Promise<RunDetails> {
  return {
    pictures: await findingPictures(wrongResultsOf(campaign), directory),
    causes: await readCauses(directory, runsOfFindings(campaign)),
  };
}

/** The runs that the reports show, relative to the campaign's directory. */
export function runsOfFindings({ findings }: Pick<Campaign, 'findings'>): readonly string[] {
  return findings.flatMap((finding) => shownTrial(finding).run ?? []);
}

/** Throws UsageError. */
export async function readCampaign(directory: string): Promise<Campaign> {
  const path = join(directory, campaignFile);
  const text = await readFile(path, 'utf8').catch(({ message }: Error) => {
    throw new UsageError(`${path}: ${message}`);
  });
  const json = jsonOf(text, path);
  const format = Object(json).format as unknown;
  if (typeof format === 'number' && format > campaignFormat)
    throw new UsageError(`${path}: has format ${format}, which needs a newer version of Faultline`);
  return shaped(migrateCampaign(json), campaignShape, path);
}

/** Names the run directories of a campaign. One seed can run twice: from the corpus, and as it is drawn now. */
export function runNamer(): (seed: number) => string {
  const uses = new Map<number, number>();
  return (seed) => {
    const use = (uses.get(seed) ?? 0) + 1;
    uses.set(seed, use);
    return `runs/seed-${seed}${use === 1 ? '' : `-${use}`}`;
  };
}

/** Copies a run directory, and updates the paths in the messages of its run.json. */
export async function copyRun(from: string, to: string): Promise<void> {
  await copyDirectory(from, to);
  const file = join(to, 'run.json');
  // Never write through a link in a directory from another machine.
  if (!(await lstat(file)).isFile()) return;
  const inJson = (path: string): string => JSON.stringify(resolve(path)).slice(1, -1);
  const text = await readFile(file, 'utf8');
  await writeFile(
    file,
    text.replaceAll(inJson(from), () => inJson(to)),
  );
}
