// Checks that the run exercised what its plan asks for: calls succeeded, and each fault took effect.

import { successfulOperations } from '../../../../checkers/coverage/call-coverage.ts';
import { coverage } from '../../../../checkers/coverage/coverage.ts';
import { faultOutage } from '../../../../checkers/excused-event.ts';
import { recoveryGoal } from '../../../../checkers/faults/liveness.ts';
import { isOnChecklist } from '../../../../checkers/items.ts';
import { stats } from '../../../../checkers/stats.ts';
import { idleReadsCheck, majorityCheck } from '../../names/signatures.ts';
import type { CheckedRun } from '../../outcomes/check.ts';
import { asItems, asOneCheck, type Outcome, withItems, withOpenItems } from '../../outcomes/outcome.ts';
import { runChecker } from '../../outcomes/run-checker.ts';
import { leaderTargets } from './unknown-leader.ts';

export async function checkStats(run: CheckedRun): Promise<Outcome> {
  const { served } = successfulOperations(run.timeline.history);
  return asOneCheck('stats', await runChecker(stats(), run), served);
}

export async function checkCoverage(run: CheckedRun, earlier: Required<Outcome>): Promise<Outcome> {
  const { served } = successfulOperations(run.timeline.history);
  const stall = earlier.items.filter(isOnChecklist).find(({ kind }) => kind === recoveryGoal.kind);
  const covered = asItems('coverage', await runChecker(coverage(run.plan, stall), run), served);
  const targets = leaderTargets(run);
  const outcome = withItems(withOpenItems(covered, targets.open), targets.gaps);
  // An outage during a fault is not excused where it is the violation.
  const isOutageInvalid = [majorityCheck, idleReadsCheck].some(
    (check) => earlier.parts[check]?.validity === 'invalid',
  );
  if (!isOutageInvalid) return outcome;
  const items = outcome.items.filter((item) => item.status !== 'excused' || item.excuse !== faultOutage);
  return { ...outcome, items };
}
