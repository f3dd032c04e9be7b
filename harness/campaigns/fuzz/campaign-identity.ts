// What makes results shards of the same campaign: everything that changes its trials.

import { createHash } from 'node:crypto';
import { type Goal } from '../../../checkers/checklist.ts';
import { defined } from '../../core/defined.ts';
import { version } from '../../core/version.ts';
import { everyPair } from '../../nemesis/fault-targets.ts';
import { isSystemFile } from '../../plan/user-files/system-file.ts';
import { type FuzzOptions, flagsFromFuzzOptions, selectOptions } from './fuzz-options.ts';
import type { FuzzPlan } from './fuzz-plan.ts';
import type { FuzzTarget } from './fuzz-target.ts';
import type { CampaignPlan } from './trial-line.ts';

export function describeCampaign(
  options: FuzzOptions,
  { environment, mutant, minTrials, shard, firstSeed, lastSeed }: FuzzPlan,
  target: Pick<FuzzTarget, 'system' | 'space' | 'image' | 'variables' | 'nemesis'>,
): CampaignPlan {
  const { system, space, image, variables = {}, nemesis = options.nemesis } = target;
  const seeds = `${firstSeed}..${Number.isFinite(lastSeed) ? lastSeed : ''}`;
  // The system counts by its name, since each machine may keep the adapter elsewhere.
  const resolved = { ...options, system, environment, ...defined({ mutant, image }) };
  const flags = flagsFromFuzzOptions(selectOptions(resolved, ({ effect }) => effect !== 'schedule'));
  const identity = JSON.stringify([
    version(),
    flags,
    seeds,
    minTrials,
    space,
    shard.count,
    ...Object.entries(variables).sort(([a], [b]) => (a < b ? -1 : 1)),
  ]);
  return {
    system,
    environment,
    ...defined({ mutant, adapter: isSystemFile(options.system) ? options.system : undefined }),
    seeds,
    minTrials,
    id: createHash('sha256').update(identity).digest('hex').slice(0, 12),
    ...(shard.count > 1 && { shard }),
    flags,
    goals: namedFaults(nemesis, space),
    space,
  };
}

/** A campaign must show what the user named. Of its defaults, it draws as many as it has time for. */
function namedFaults(
  entries: readonly string[] | undefined,
  { faults = [] }: CampaignPlan['space'],
): readonly Goal[] {
  if (entries === undefined) return [];
  return faults.flatMap((fault): readonly Goal[] => {
    const targets = entries.filter(
      (entry) => entry.startsWith(`${fault}:`) && entry !== `upgrade:${everyPair}`,
    );
    return targets.length === 0
      ? [{ kind: 'fault', name: fault }]
      : [...new Set(targets)].map((name) => ({ kind: 'target', name }));
  });
}

/** What a shard knows of its campaign. `image` has the ID of the image that its trials ran. */
export interface ShardIdentity {
  readonly plan: CampaignPlan;
  readonly image: string | undefined;
}

/** How two shards differ, such as `--nodes 3 and --nodes 5`; undefined if they belong to one campaign. */
export function campaignDifference(one: ShardIdentity, other: ShardIdentity): string | undefined {
  const [a, b] = [comparedFlags(one.plan), comparedFlags(other.plan)];
  if (one.plan.id === other.plan.id) {
    // A tag can move between two shards. Images that each machine builds for itself are expected to differ.
    const isMoved = 'image' in a && one.image && other.image && one.image !== other.image;
    return isMoved ? `the images ${one.image} and ${other.image}` : undefined;
  }
  const flag = Object.keys({ ...a, ...b }).find((each) => a[each] !== b[each]);
  if (flag === undefined) return 'different options, variables, adapters or versions of Faultline';
  return [a, b].map((flags) => (flag in flags ? `--${flag} ${flags[flag]}` : `no --${flag}`)).join(' and ');
}

function comparedFlags({ flags, seeds, minTrials, shard }: CampaignPlan): CampaignPlan['flags'] {
  return { ...flags, seeds, 'min-trials': minTrials, ...(shard && { shard: `I/${shard.count}` }) };
}
