// Puts a run's recorded results in the place of the checks of its end that cannot be repeated.

import type { CheckResult } from '../../../../checkers/checker.ts';
import { notShown, violated } from '../../../../checkers/checklist.ts';
import { liveness, recoveryGoal } from '../../../../checkers/faults/liveness.ts';
import { oneRun } from '../../../../checkers/item-evidence.ts';
import type { RecordedChecks } from '../../../facts/recorded-facts.ts';
import { nodesCheck } from '../../names/signatures.ts';
import { asItems, type Outcome, withItems } from '../../outcomes/outcome.ts';
import { type Recovery } from './judge-failures.ts';

export function withRecordedRecovery(recovery: Recovery, recorded: RecordedChecks): Recovery {
  const { liveness: stall, nodes } = recorded;
  return {
    ...recovery,
    ...(stall !== undefined && { stall: stall === null ? undefined : recordedStall(stall) }),
    ...(nodes !== undefined && { nodes: nodes === null ? undefined : recordedNodes(nodes) }),
  };
}

function recordedStall({ excused = [], ...result }: CheckResult): Outcome | undefined {
  if (result.validity === 'valid') return undefined;
  const item = (result.validity === 'invalid' ? violated : notShown)(recoveryGoal, result.summary);
  return { parts: { [liveness]: result }, items: [item, ...excused] };
}

function recordedNodes({ excused = [], ...result }: CheckResult): Outcome {
  return withItems(asItems(nodesCheck, result, oneRun), excused);
}
