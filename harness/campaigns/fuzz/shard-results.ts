// Reads what a shard of a fuzz campaign left, its directory or the output of `faultline fuzz --json`, and tells whether the
// shards make up a whole campaign.

import { existsSync } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { parseJson } from '../../../checkers/json.ts';
import { UsageError } from '../../core/errors.ts';
import type { Campaign } from './campaign.ts';
import { readCampaign, trialsFile } from './campaign-directory.ts';
import { type CampaignPlan, type TrialLine, trialLineShape } from './trial-line.ts';

export interface ShardResult {
  readonly path: string;
  readonly trialsPath: string;
  /** Absent for a file of trials. */
  readonly campaign: Campaign | undefined;
  /** Absent for a file of an earlier version, or one without trials. */
  readonly plan: CampaignPlan | undefined;
  /** Equal for two copies of one shard. */
  readonly identity: string;
  /** Why it is incomplete. */
  readonly flaw: string | undefined;
}

/** Throws UsageError unless `paths` are results of one campaign. */
export async function readShards(paths: readonly string[]): Promise<readonly ShardResult[]> {
  const shards: ShardResult[] = [];
  for (const path of paths) shards.push(await readShard(path));
  const [first, ...others] = shards.filter(({ plan }) => plan !== undefined);
  const foreign = others.find(({ plan }) => plan?.id !== first?.plan?.id);
  if (foreign !== undefined)
    throw new UsageError(
      `merge: ${foreign.path} has a different system, seeds or options than ${first?.path}; merge the shards of one campaign`,
    );
  return shards;
}

async function readShard(path: string): Promise<ShardResult> {
  const campaign = (await stat(path)).isDirectory() ? await readCampaign(path) : undefined;
  const trialsPath = campaign === undefined ? path : join(path, trialsFile);
  if (!existsSync(trialsPath)) throw new UsageError(`merge ${path}: ${trialsFile} is missing`);
  let first: TrialLine | undefined;
  let last: TrialLine | undefined;
  let trials = 0;
  let isCut = false;
  for await (const line of trialLines(trialsPath)) {
    isCut = line === undefined;
    if (line === undefined) continue;
    trials++;
    first ??= line;
    last = line;
  }
  const plan = campaign?.plan ?? first?.campaign;
  const isWhole =
    campaign === undefined
      ? last?.totalTrials === trials
      : campaign.ended === 'finished' && campaign.trials === trials;
  const isOfEarlierVersion = plan === undefined && last?.atMs === undefined;
  const flaws = [
    isCut && 'ends in the middle of a line, so its shard was killed',
    trials === 0 && campaign === undefined && 'has no trials',
    !isWhole && !isOfEarlierVersion && 'did not run to its end',
    ...(campaign?.missing ?? []).map((reason) => `is incomplete (${reason})`),
  ];
  // Files of earlier versions do not say which shard they are, but copies of one start with the same trial.
  const identity = plan === undefined ? `${first?.seed ?? path} ${first?.digest}` : `${plan.shard?.index}`;
  return { path, trialsPath, campaign, plan, identity, flaw: flaws.find((flaw) => flaw !== false) };
}

/** The first shard in the list of which `shard` is a copy. */
export function originalOf(shard: ShardResult, shards: readonly ShardResult[]): ShardResult {
  return shards.find(({ identity }) => identity === shard.identity) ?? shard;
}

/** Why the shards are not a whole campaign; empty if they are. */
export function whatIsMissing(shards: readonly ShardResult[]): readonly string[] {
  const given = new Set(shards.map(({ plan }) => plan?.shard?.index));
  const count = Math.max(0, ...shards.map(({ plan }) => plan?.shard?.count ?? 0));
  const absent = Array.from({ length: Math.min(count, 10_000) }, (_, i) => i + 1).filter(
    (i) => !given.has(i),
  );
  return [
    ...(absent.length === 0
      ? []
      : [`missing shard${absent.length === 1 ? '' : 's'} ${absent.join(', ')} of ${count}`]),
    ...shards.flatMap((shard) => {
      const original = originalOf(shard, shards);
      return [
        ...(shard.flaw === undefined ? [] : [`${shard.path} ${shard.flaw}`]),
        ...(original === shard ? [] : [`${shard.path} is the same shard as ${original.path}`]),
      ];
    }),
  ];
}

/** Undefined for a last line that is incomplete. Throws UsageError. */
export async function* trialLines(file: string): AsyncGenerator<TrialLine | undefined> {
  await using handle = await open(file);
  let number = 0;
  let broken: number | undefined;
  for await (const text of handle.readLines({ autoClose: false })) {
    number++;
    if (broken !== undefined) break;
    if (text.trim() === '') continue;
    const parsed = v.safeParse(trialLineShape, parseJson(text.trim()));
    if (parsed.success) yield parsed.output;
    else broken = number;
  }
  if (broken === undefined) return;
  if (broken < number || broken === 1)
    throw new UsageError(
      `merge ${file}: line ${broken} is not a trial; expected the output of "faultline fuzz --json"`,
    );
  yield undefined;
}
