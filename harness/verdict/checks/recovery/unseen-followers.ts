// The checklist items of the nodes that were seen neither to catch up nor to stay behind.

import { type CountedItem, notShown } from '../../../../checkers/checklist.ts';
import type { UnseenFollower } from '../../../facts/recorded-facts.ts';
import { nodeGoal } from '../../names/goals.ts';
import type { JudgedRun } from '../../record/judged-run.ts';
import { owesIndex } from './lag-failures.ts';

/** Such a node may be stuck, so a campaign's other trials cannot make up for it. */
export function unseenFollowers(run: JudgedRun): readonly CountedItem[] {
  return (run.unseenFollowers ?? [])
    .filter(({ node }) => owesIndex(node, run))
    .map((follower) => {
      const detail = `nothing shows whether ${follower.node} caught up after the last heal: ${reasonOf(follower)}`;
      return notShown(nodeGoal(follower.node), detail, 'stall');
    });
}

function reasonOf({ source, cutOffReason }: UnseenFollower): string {
  if (source === 'status')
    return '`status` stopped returning an index; always return one, and 0 for an empty log';
  const cause =
    cutOffReason === undefined
      ? 'no readable Raft message acknowledged the missing entries'
      : `Raft's later messages are missing, because ${cutOffReason}`;
  return `${cause}; a \`status\` with \`appliedIndex\` would tell`;
}
