// Reads what the shards of a fuzz campaign left: their directories, or the output of `faultline fuzz --json`.

import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { UsageError } from '../../../core/errors.ts';
import type { Campaign } from '../campaign.ts';
import { readCampaign, trialsFile } from '../campaign-directory.ts';
import { campaignDifference } from '../campaign-identity.ts';
import type { CampaignPlan, TrialLine } from '../trial-line.ts';
import { trialLines } from './read-trial-lines.ts';

export interface ShardResult {
  readonly path: string;
  readonly trialsPath: string;
  /** Absent for a file of trials. */
  readonly campaign: Campaign | undefined;
  /** Absent for a file that does not begin with it. */
  readonly plan: CampaignPlan | undefined;
  /** Equal for two copies of one shard. */
  readonly identity: string;
  /** The name and ID of the image that its trials ran. */
  readonly image: string | undefined;
  readonly incompleteReason: string | undefined;
}

/** Throws UsageError unless `paths` are results of one campaign. */
export async function readShards(paths: readonly string[]): Promise<readonly ShardResult[]> {
  const shards: ShardResult[] = [];
  for (const path of paths) shards.push(await readShard(path));
  const known = shards.flatMap(({ path, plan, image }) =>
    plan === undefined ? [] : [{ path, plan, image }],
  );
  for (const [i, one] of known.entries()) {
    for (const other of known.slice(i + 1)) {
      const difference = campaignDifference(one, other);
      if (difference === undefined) continue;
      throw new UsageError(
        `merge: ${one.path} and ${other.path} ran with ${difference}; merge the shards of one campaign`,
      );
    }
  }
  return shards;
}

async function readShard(path: string): Promise<ShardResult> {
  const campaign = (await stat(path)).isDirectory() ? await readCampaign(path) : undefined;
  const trialsPath = campaign === undefined ? path : join(path, trialsFile);
  if (!existsSync(trialsPath)) throw new UsageError(`merge ${path}: ${trialsFile} is missing`);
  let first: TrialLine | undefined;
  let last: TrialLine | undefined;
  let image: string | undefined;
  let trials = 0;
  let cutOff = 0;
  let isTruncated = false;
  for await (const line of trialLines(trialsPath)) {
    isTruncated = line === undefined;
    if (line === undefined) continue;
    trials++;
    if (line.isCutOff === true) cutOff++;
    first ??= line;
    image ??= line.image;
    last = line;
  }
  const plan = campaign?.plan ?? first?.campaign;
  const isComplete =
    campaign === undefined
      ? last?.totalTrials === trials
      : campaign.ended === 'finished' && campaign.trials === trials - cutOff;
  const reasons = [
    isTruncated && 'ends in the middle of a line, so its shard was killed',
    trials === 0 && campaign === undefined && 'has no trials',
    plan === undefined && "does not begin with its campaign's plan, so it may be incomplete",
    !isComplete && 'did not run to its end',
    ...(campaign?.missing ?? []).map((reason) => `is incomplete (${reason})`),
  ];
  // A file without a plan does not say which shard it is, but its copies start with the same trial.
  const identity = plan === undefined ? `${first?.seed ?? path} ${first?.digest}` : `${plan.shard?.index}`;
  const incompleteReason = reasons.find((reason) => reason !== false);
  return { path, trialsPath, campaign, plan, identity, image, incompleteReason };
}
