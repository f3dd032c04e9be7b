// Names the nodes that were seen neither to catch up nor to stay behind, and says what would show it.

import { type CountedItem, notShown } from '../../../checkers/checklist.ts';
import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { type UncheckedItem, unchecked } from '../../../checkers/unchecked-item.ts';
import type { UncheckedFollower } from '../../facts/recorded-facts.ts';
import { nodeGoal } from '../checks/recovery.ts';
import type { JudgedRun } from '../excuses/excuse.ts';
import { disturbedFollower } from '../excuses/outage-excuses.ts';

/**
 * `behindAtEnd`: the nodes that never caught up, which is reported by itself. A recording that ended early is a gap in the test, and
 * holds nothing against a node.
 */
export function uncheckedFollowers(
  run: JudgedRun,
  behindAtEnd: readonly string[],
): { readonly items: readonly CountedItem[]; readonly events: readonly UncheckedItem[] } {
  const open = (run.uncheckedFollowers ?? []).filter(
    ({ node }) => mustCatchUp(node, run) && !behindAtEnd.includes(node),
  );
  const unrecorded = open.filter(({ cutOffReason }) => cutOffReason !== undefined);
  const items = open.filter((each) => !unrecorded.includes(each)).map(itemOf);
  const events = [...Map.groupBy(unrecorded, reasonOf)].flatMap(([reason, followers]) => {
    const nodes = run.plan.nodes.filter((name) => followers.some(({ node }) => node === name));
    const subject = `whether ${list(nodes)} caught up after the last heal`;
    return unchecked({ level: 'warning', name: subject, why: reason });
  });
  return { items, events };
}

/** It is bad luck if the last message to a node is an unreadable snapshot, but not if the node no longer knows its index. */
function itemOf(follower: UncheckedFollower): CountedItem {
  const detail = `nothing shows whether ${follower.node} caught up after the last heal: ${reasonOf(follower)}`;
  return notShown(nodeGoal(follower.node), detail, follower.source === 'status' ? 'stall' : undefined);
}

/** No check is missing where a lag would be excused anyway. */
function mustCatchUp(node: string, run: JudgedRun): boolean {
  return run.timeline.hasFaults && !disturbedFollower.outage({ nodes: [node], isFollower: true }, run);
}

function reasonOf({ source, cutOffReason }: UncheckedFollower): string {
  if (source === 'status')
    return '`status` stopped returning an index; always return one, and 0 for an empty log';
  const cause =
    cutOffReason === undefined
      ? 'no readable Raft message acknowledged the missing entries'
      : `Raft's later messages are missing, because ${cutOffReason}`;
  return `${cause}; a \`status\` with \`appliedIndex\` would tell`;
}
