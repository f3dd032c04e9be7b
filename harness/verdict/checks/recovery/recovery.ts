// Checks that the system serves while it is left alone, and that each node has come back and caught up.

import { liveness } from '../../../../checkers/faults/liveness.ts';
import { unrecoveredNodesResult } from '../../../../checkers/faults/unrecovered-nodes.ts';
import { oneRun } from '../../../../checkers/item-evidence.ts';
import { nodesCheck } from '../../names/signatures.ts';
import type { CheckedRun } from '../../outcomes/check.ts';
import {
  asOneCheck,
  combine,
  nothingToSay,
  type Outcome,
  withItems,
  withOpenItems,
} from '../../outcomes/outcome.ts';
import type { JudgedRun } from '../../record/judged-run.ts';
import { judgeRecovery, type Recovery } from './judge-failures.ts';
import { operatorRestarts } from './operator-restarts.ts';
import { withRecordedRecovery } from './recorded-recovery.ts';
import { withActivity } from './stall-activity.ts';
import { unseenFollowers } from './unseen-followers.ts';
import { checkWarmUp } from './warm-up-errors.ts';

const recoveries = new WeakMap<JudgedRun, Recovery>();

/** The workload's check needs it too, for its deadlines. */
export function recoveryOf(run: JudgedRun): Recovery {
  return recoveries.getOrInsertComputed(run, () =>
    withRecordedRecovery(judgeRecovery(run), run.recordedChecks ?? {}),
  );
}

export function isRecovered(run: JudgedRun): boolean {
  const { stall, nodes } = recoveryOf(run);
  return stall === undefined && (nodes?.parts?.[nodesCheck]?.validity ?? 'valid') === 'valid';
}

export function checkRecovery(run: CheckedRun): Outcome {
  const { stall, nodes = nothingToSay } = recoveryOf(run);
  const cluster = stall === undefined ? replacedNodes(run) : withActivity(stall, liveness, run.raftFindings);
  const open = [...checkWarmUp(run), ...unseenFollowers(run)];
  return withItems(combine(cluster, withOpenItems(nodes, open)), operatorRestarts(run));
}

/** A node that another has replaced may refuse all calls, and the result says so. */
function replacedNodes(run: JudgedRun): Outcome {
  const result = isRecovered(run) ? unrecoveredNodesResult(run.timeline.history) : undefined;
  return result === undefined ? nothingToSay : asOneCheck(liveness, result, oneRun);
}
