// A campaign may drop a fault that it chose itself, but without any partition it says little about a cluster.

import { type ChecklistItem, notShown } from '../../../checkers/checklist.ts';
import type { Campaign } from './campaign.ts';

const goal = { kind: 'fault', name: 'partition' } as const;
const wayOut = 'pass --except partition';

/** Undefined if a partition took effect or was never tried, and if the user named it, which makes it a goal anyway. */
export function missingPartition({
  plan,
  ineffectiveFaults = [],
  omissions = [],
}: Pick<Campaign, 'plan' | 'ineffectiveFaults' | 'omissions'>): ChecklistItem | undefined {
  // Another shard may have one.
  if (plan.shard !== undefined || plan.goals.some(({ name }) => name === goal.name)) return undefined;
  const dropped = omissions.find(({ kind, name }) => kind === goal.kind && name === goal.name);
  if (dropped !== undefined) return notShown(goal, `${dropped.why}; use another --env, or ${wayOut}`);
  if (!ineffectiveFaults.includes(goal.name)) return undefined;
  const advice = 'check that calls go to all nodes, and that the nodes use the addresses in `peers`';
  return notShown(goal, `partition never took effect; ${advice}, or ${wayOut}`);
}
