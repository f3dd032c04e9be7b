// Runs the list of checks on what a run has recorded.

import type { Budget, CheckResult } from '../../checkers/checker.ts';
import type { Goal } from '../../checkers/checklist.ts';
import { withConsistency } from '../../checkers/consistency/with-consistency.ts';
import type { History } from '../../checkers/history/history.ts';
import type { System } from '../core/system.ts';
import { forbiddenPatterns } from '../core/system-roles.ts';
import { checks } from './checks/checks.ts';
import { invariants } from './names/signatures.ts';
import type { RunRecord } from './outcomes/check.ts';
import { combine, resultOfAll } from './outcomes/outcome.ts';
import { Timeline } from './record/timeline.ts';

export { wrongResultsOf } from './checks/control.ts';
export { raftFindingsOf } from './checks/raft/raft-findings.ts';
export { withoutControl } from './excuses/end-excuses.ts';
export { measureControl } from './laps/control.ts';
export type { RunRecord } from './outcomes/check.ts';
export { faultProblems } from './record/fault-problems.ts';
export { type JudgedRun, judgedRun } from './record/judged-run.ts';

/** The checks that a run of this system must pass, besides the workload's own, which `faultline check` may replace. */
export function checkGoals(system: System, nodes: readonly string[]): readonly Goal[] {
  const names = [
    'crashes',
    ...(forbiddenPatterns(system, nodes).size > 0 ? ['logs'] : []),
    ...(system.status ? [invariants] : []),
  ];
  return names.map((name) => ({ kind: 'check', name }));
}

export async function checkRun(history: History, record: RunRecord, budget: Budget): Promise<CheckResult> {
  const { plan, isPartial, exits } = record;
  const run = { ...record, timeline: new Timeline(history, plan, exits), budget };
  let outcome = combine();
  for (const check of checks) outcome = combine(outcome, await check(run, outcome));
  const result = resultOfAll(outcome);
  if (record.verdictOnly === true) return result;
  return withConsistency(result, history, { model: plan.model, isPartial, faults: plan.faults }, budget);
}
