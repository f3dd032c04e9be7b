// Says so if a run would have looked the same for a store that never replicates. An adapter that sends all calls to one node has that
// effect, and so does a file that the nodes share.

import { goalKey } from '../../../checkers/checklist.ts';
import { sidesOf } from '../../../checkers/faults/connectivity.ts';
import { faultSpans } from '../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { isOnChecklist } from '../../../checkers/items.ts';
import type { Json } from '../../../checkers/json.ts';
import type { RaftRuleName } from '../../../checkers/raft/rule-names.ts';
import { unchecked } from '../../../checkers/unchecked-item.ts';
import { failoverGoal } from '../checks/judge-failover.ts';
import { nothingToSay, type Outcome } from '../checks/outcome.ts';
import type { JudgedRun } from '../excuses/excuse.ts';
import { idleNodes } from './idle-nodes.ts';

const commitRule: RaftRuleName = 'commit-without-majority';

/** Their reads return what was written, as it was written. */
const plainWorkloads: readonly unknown[] = ['register', 'set'];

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
  return sharesNoWrite(run) ? 'no node ever returned what was written to another' : describeBypass(run);
}

/** False if the workload's results cannot show that. */
export function sharesNoWrite({ plan, timeline: { history } }: JudgedRun): boolean {
  if (!plainWorkloads.includes(plan.workload)) return false;
  for (const { read, writes } of readValues(history))
    if (writes.some(({ node }) => node !== read.node)) return false;
  return true;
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

/** Each value that a read returned, with the completions of the calls that may have written it. */
function* readValues(history: History): Generator<{ readonly read: Op; readonly writes: readonly Op[] }> {
  const idOf = ({ key }: Op, value: Json | undefined): string => JSON.stringify([key, value]);
  const writes: Op[] = [];
  const reads: number[] = [];
  for (let index = 0; index < history.length; index++) {
    const type = history.type(index);
    if (history.isNemesis(index) || type === 'invoke' || type === 'fail') continue;
    // A node that never got a key finds it absent too.
    if (history.f(index) === 'delete') continue;
    if (history.f(index) !== 'read') writes.push(history.op(index));
    else if (type === 'ok') reads.push(index);
  }
  // The value of a `cas` ends with what it writes.
  const byValue = Map.groupBy(writes, (op) =>
    idOf(op, elementsOf(history.value(history.partner(op.index))).at(-1)),
  );
  for (const index of reads) {
    const read = history.op(index);
    for (const value of elementsOf(read.value)) yield { read, writes: byValue.get(idOf(read, value)) ?? [] };
  }
}

function elementsOf(value: Json | undefined): readonly (Json | undefined)[] {
  return Array.isArray(value) ? value : [value];
}
