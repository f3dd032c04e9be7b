// What a run did to its nodes, as far as Raft's rules depend on it.

import { faultsOnNodes } from '../../../../checkers/faults/fault-effects.ts';
import type { FaultCall } from '../../../../checkers/faults/fault-spans.ts';
import { isWait } from '../../../../checkers/faults/liveness.ts';
import type { Circumstances } from '../../../../checkers/raft/rules/knowledge.ts';
import type { NodeName } from '../../../core/environment.ts';
import { isSample, type StatusLine } from '../../../facts/status-lines.ts';
import { faultNames } from '../../../nemesis/registry.ts';
import type { JudgedRun } from '../../record/judged-run.ts';
import { listPowerLosses } from '../../record/power-damage.ts';
import { requestedChangesOf } from './requested-changes.ts';

/** What stores call a node that does not vote. */
const learnerRole = /learner|non.?vot|observer/i;

export function circumstancesOf(run: JudgedRun, statusLines: readonly StatusLine[] = []): Circumstances {
  const { plan, timeline } = run;
  const timeOf = ({ index }: FaultCall): number => timeline.history.time(index);
  const stateLostAt = new Map<NodeName, number>();
  for (const band of plan.faults) {
    for (const { node, call } of hits(timeline.calls, band.from)) {
      if (mayDestroyState(band.name, node, run))
        stateLostAt.set(node, Math.min(timeOf(call), stateLostAt.get(node) ?? Infinity));
    }
  }
  const changeNames = plan.faults.flatMap(({ name, from, to }) =>
    name === 'membership' ? [...from, ...to] : [],
  );
  const changeCalls = timeline.calls.filter(({ f }) => changeNames.includes(f));
  const firstFault = timeline.calls.find(({ f }) => f !== 'phase' && !isWait(f));
  return {
    stateLostAt,
    powerLosses: listPowerLosses(timeline.history, timeline.calls),
    requestedChanges: requestedChangesOf(timeline.history, changeCalls, plan.nodes),
    firstFaultAt: firstFault === undefined ? Infinity : timeOf(firstFault),
    hasLearners: statusLines.filter(isSample).some(({ role = '' }) => learnerRole.test(role)),
    commitSamples: statusLines
      .filter(isSample)
      .flatMap(({ node, time, commitIndex, appliedIndex = Infinity }) =>
        // A store may take the leader's commit index as it is, and apply only what it has matched.
        commitIndex === undefined ? [] : { node, time, index: Math.min(commitIndex, appliedIndex) },
      ),
  };
}

/** For a run that has not ended: as if each of its faults hit every node next, or already has in a call that is still open. */
export function possibleCircumstancesOf(run: JudgedRun, actual: Circumstances): Circumstances {
  const { plan, timeline } = run;
  // The built-in storm only schedules the other faults.
  const faults = plan.faults.map(({ name }) => name).filter((name) => name !== 'storm');
  const lastCall = timeline.calls.at(-1);
  const since = lastCall === undefined ? 0 : timeline.history.time(lastCall.index);
  const exposed = plan.nodes.filter((node) => faults.some((fault) => mayDestroyState(fault, node, run)));
  return {
    ...actual,
    stateLostAt: new Map([...exposed.map((node) => [node, since] as const), ...actual.stateLostAt]),
    requestedChanges: faults.includes('membership') ? [{ from: -Infinity, targets: plan.nodes }] : [],
  };
}

function mayDestroyState(fault: string, node: NodeName, { plan }: JudgedRun): boolean {
  // An adapter's own fault may do anything, and a node that is added again starts empty.
  // A storm that hits nodes itself is an adapter's.
  if (['corrupt', 'membership', 'storm'].includes(fault) || !faultNames.includes(fault)) return true;
  return (plan.stateLosses ?? []).some(({ faults, nodes }) => faults.includes(fault) && nodes.includes(node));
}

/** Also the targets of calls that failed or were given up, since they may have acted all the same. */
function hits(
  calls: readonly FaultCall[],
  from: readonly string[],
): readonly { node: NodeName; call: FaultCall }[] {
  const targeted = calls
    .filter(({ f }) => from.includes(f))
    .flatMap((call) => (call.outcome.evidence.targets ?? []).map((node) => ({ node, call })));
  return [...faultsOnNodes(calls, { from, to: [] }), ...targeted];
}
