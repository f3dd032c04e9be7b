// What a trial's line records of its run's checklist.

import { type Checklist, notShown } from '../../../../checkers/checklist.ts';
import { faultCoverage } from '../../../../checkers/coverage/fault-coverage.ts';
import type { TestRun } from '../../../run-directory/finished-run.ts';
import { completionGoal } from '../../../verdict/names.ts';
import type { TrialLine } from '../trial-line.ts';
import { isLongOverdue } from './overdue.ts';
import { faultOf } from './search-space.ts';
import type { Stop } from './trial-stop.ts';

/** `stopped` says why the campaign stopped the trial. That neither interrupts the campaign nor counts as a harness failure. */
export function trialChecklist(run: TestRun, stopped: Stop | undefined): Checklist {
  const { checklist } = run.verdict;
  const isComplete = checklist.some(({ name, status }) => name === completionGoal.name && status === 'met');
  if (stopped === undefined || isComplete) return checklist;
  const others = checklist.filter(({ kind, status }) => status === 'violated' || kind !== 'run');
  const isOnlyStall = isStalledAt(stopped, run) && !others.some(({ obstacle }) => obstacle === 'stall');
  const completion = isOnlyStall
    ? notShown(completionGoal, `the trial was overdue in its recovery when it was ${stopped.reason}`, 'stall')
    : notShown(completionGoal, stopped.reason);
  // A stall is why the trial took so long, so it comes first.
  return [completion, ...others].toSorted(
    (a, b) => Number(b.obstacle === 'stall') - Number(a.obstacle === 'stall'),
  );
}

export function isStalledAt({ wasHealthy }: Stop, run: TestRun): boolean {
  return !wasHealthy && isLongOverdue(run);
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
