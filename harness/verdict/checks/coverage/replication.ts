// Says so if a run would have looked the same for a store that never replicates. An adapter that sends all calls to one node has that
// effect, and so does a file that the nodes share.

import { goalKey } from '../../../../checkers/checklist.ts';
import { readValues, sharesNoWrite } from '../../../../checkers/consistency/shared-writes.ts';
import { sidesOf } from '../../../../checkers/faults/connectivity.ts';
import { faultSpans } from '../../../../checkers/faults/fault-spans.ts';
import { isOnChecklist } from '../../../../checkers/items.ts';
import type { RaftRuleName } from '../../../../checkers/raft/rule-names.ts';
import { unchecked } from '../../../../checkers/unchecked-item.ts';
import { failoverGoal } from '../../names/goals.ts';
import { nothingToSay, type Outcome } from '../../outcomes/outcome.ts';
import { idleNodes } from '../../record/idle-nodes.ts';
import type { JudgedRun } from '../../record/judged-run.ts';

const commitRule: RaftRuleName = 'commit-without-majority';

/** A failover shows replication, and nodes with roles need not replicate. */
export function checkReplication(run: JudgedRun, earlier: Outcome): Outcome {
  const { plan, isPartial } = run;
  const checklist = earlier.items.filter(isOnChecklist);
  if (isPartial || plan.nodes.length < 2 || plan.roles !== undefined) return nothingToSay;
  if (checklist.some((item) => goalKey(item) === goalKey(failoverGoal))) return nothingToSay;
  // Checked commits show replication even if only the leader serves clients.
  const hasSeenMessages = checklist.some(
    ({ kind, name, status }) => kind === 'rule' && name === commitRule && status === 'met',
  );
  const why = hasSeenMessages ? describeBypass(run) : whyNotShown(run);
  if (why === undefined) return nothingToSay;
  const gap = unchecked({
    level: 'warning',
    name: 'replication',
    why,
    closedBy: failoverGoal,
    isInHeadline: true,
  });
  return { items: [gap] };
}

function whyNotShown(run: JudgedRun): string | undefined {
  const { plan, timeline } = run;
  const idle = idleNodes(plan, timeline.history);
  const [first, second] = plan.nodes.filter((node) => !idle.includes(node));
  if (first === undefined) return undefined;
  if (second === undefined) return `only ${first} ever served a client`;
  const isPlain = plan.workload === 'register' || plan.workload === 'set';
  return isPlain && sharesNoWrite(timeline.history)
    ? 'no node ever returned what was written to another'
    : describeBypass(run);
}

/** Looks for a value that crossed a partition while no message could. */
function describeBypass({ plan, timeline: { history } }: JudgedRun): string | undefined {
  if (plan.workload !== 'register') return undefined;
  const partitions = faultSpans(history, plan.faults).flatMap(
    ({ outcome, appliedIndex, healIndex = Infinity }) => {
      const sides = sidesOf(outcome.evidence);
      // A node outside of both sides may pass the value on.
      return sides?.flat().length === plan.nodes.length
        ? { side: sides[0], from: appliedIndex, to: healIndex }
        : [];
    },
  );
  if (partitions.length === 0) return undefined;
  for (const { read, writes } of readValues(history)) {
    const partition = partitions.find(({ from, to }) => from < read.index && read.index < to);
    const [write] = writes;
    if (partition === undefined || write?.type !== 'ok' || writes.length > 1) continue;
    const isAcross = partition.side.includes(read.node ?? '') !== partition.side.includes(write.node ?? '');
    if (isAcross && history.partner(write.index) > partition.from)
      return `a call to ${read.node} returned what was written to ${write.node} while a partition separated them, so clients may reach another node than their own, or share a cache, or the nodes may share a file`;
  }
  return undefined;
}
