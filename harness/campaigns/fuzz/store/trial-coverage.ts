// What a trial's line records of its run's checklist.

import { type Checklist, type ChecklistItem, notShown } from '../../../../checkers/checklist.ts';
import { faultCoverage } from '../../../../checkers/coverage/fault-coverage.ts';
import { recoveryGoal } from '../../../../checkers/faults/liveness.ts';
import { clientNodes } from '../../../core/roles.ts';
import type { TestRun } from '../../../run/finished-run.ts';
import { isStalled, noProgress, quietMs, trackProgress } from '../../../run/liveness/progress-tracker.ts';
import { type RecoveryPlan } from '../../../run/test-plan.ts';
import { judgedRun } from '../../../run/verdict/check-run.ts';
import { excuseOutage } from '../../../run/verdict/excuses.ts';
import { completionGoal } from '../../../run/verdict/run-checklist.ts';
import type { TrialLine } from '../trial-line.ts';
import { faultOf } from './search-space.ts';

/** `stopped` says why the campaign stopped the trial. That neither interrupts the campaign nor counts as a harness failure. */
export function trialChecklist(
  { verdict: { checklist = [] }, history, plan, usedNodes }: TestRun,
  recovery: RecoveryPlan | undefined,
  stopped: string | undefined,
): Checklist {
  const isComplete = checklist.some(({ name, status }) => name === completionGoal.name && status === 'met');
  if (stopped === undefined || isComplete) return checklist;
  const stall = recovery && stallAtEnd({ history, plan, ...(usedNodes && { usedNodes }) }, recovery, stopped);
  const others = checklist.filter(
    ({ kind, status }) => status === 'violated' || (kind !== 'run' && kind !== stall?.kind),
  );
  return [...(stall ? [stall] : []), notShown(completionGoal, stopped), ...others];
}

/** A shorter silence may be an ordinary failover. */
const minStallMs = 5_000;

/** A stuck store often uses up the CPU limit, with its own retries or its clients', before the recovery timeout. */
function stallAtEnd(
  { history, plan, ...facts }: Pick<TestRun, 'history' | 'plan' | 'usedNodes'>,
  { writes }: RecoveryPlan,
  stopped: string,
): ChecklistItem | undefined {
  let [progress, now] = [noProgress, 0];
  for (const op of history) {
    if (op.process === 'nemesis' && op.value === 'final') return undefined;
    [progress, now] = [trackProgress(progress, op, writes), op.time];
  }
  const ms = quietMs(progress, now);
  if (!isStalled(progress, now) || ms < minStallMs) return undefined;
  const detail = `stalled: the healed store had accepted no write for ${Math.floor(ms / 1000)} s when it was ${stopped}`;
  const ruling = excuseOutage(
    { nodes: clientNodes(plan) },
    judgedRun(plan, history, { ...facts, exits: [] }, true),
  );
  if (ruling?.effect !== 'unknown') return notShown(recoveryGoal, detail, 'stall');
  return notShown(recoveryGoal, `${detail} (excused, because ${ruling.reason})`);
}

/** The faults that did not reach anything that the workload uses, whatever targets the trial drew for them. */
export function unusedFaultsOf({ plan, history }: Pick<TestRun, 'plan' | 'history'>): readonly string[] {
  return faultCoverage(history, plan.faults).flatMap(({ name, counts }) =>
    counts.applied === 0 ? name : [],
  );
}

/** A fault on a target that the user named counts even if the workload does not use that target, as with a standby. */
export function withNamedTargets(line: TrialLine, nemesis: readonly string[]): TrialLine {
  const { unusedFaults = [], ...rest } = line;
  const hit = (line.checklist ?? [])
    .filter(({ kind, name, status }) => kind === 'target' && status === 'met' && nemesis.includes(name))
    .map(({ name }) => faultOf(name));
  const unused = unusedFaults.filter((fault) => !hit.includes(fault));
  return unused.length === 0 ? rest : { ...rest, unusedFaults: unused };
}
