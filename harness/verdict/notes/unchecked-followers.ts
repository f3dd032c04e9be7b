// Names the nodes that were seen neither to catch up nor to stay behind, and says what would show it.

import type { ExcusedEvent } from '../../../checkers/excused-event.ts';
import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { groupBy } from '../../core/group-by.ts';
import type { UncheckedFollower } from '../../facts/recorded-facts.ts';
import type { JudgedRun } from '../excuses/excuse.ts';
import { uncheckedFollower } from '../excuses/listed-excuses.ts';
import { disturbedFollower } from '../excuses/outage-excuses.ts';
import { excusedEvent } from '../judgement.ts';

/** `behindAtEnd`: the nodes that never caught up, which is reported by itself. */
export function uncheckedFollowers(run: JudgedRun, behindAtEnd: readonly string[]): readonly ExcusedEvent[] {
  const open = (run.uncheckedFollowers ?? []).filter(
    ({ node }) => mustCatchUp(node, run) && !behindAtEnd.includes(node),
  );
  return [...groupBy(open, reasonOf)].flatMap(([reason, followers]) => {
    const nodes = run.plan.nodes.filter((name) => followers.some(({ node }) => node === name));
    const subject = `whether ${list(nodes)} caught up after the last heal`;
    return excusedEvent(subject, `nothing shows ${subject}`, { ...uncheckedFollower, reason });
  });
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
