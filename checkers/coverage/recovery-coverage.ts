// Whether the system served clients after the last heal. If the run gave up waiting for that, the liveness check says more.

import { met, notShown } from '../checklist.ts';
import { type FaultSpan, faultCalls } from '../faults/fault-spans.ts';
import { awaitRecoveryCall, recoveryGoal } from '../faults/liveness.ts';
import type { History } from '../history/history.ts';
import { isClientCall, isSuccess } from './call-coverage.ts';
import { type CoverageItem, rangeOf } from './coverage-item.ts';
import { longestWaits } from './longest-waits.ts';

/** `count` is the number of faults that took effect. */
export function recoveryItem(
  history: History,
  spans: readonly FaultSpan[],
  count: number,
  progressCalls?: readonly string[],
): CoverageItem {
  const laps = faultCalls(history).filter(({ f }) => f === awaitRecoveryCall);
  if (laps.some(({ outcome }) => outcome.evidence.crashed === true))
    return { ...notShown(recoveryGoal, 'writes stalled after a crash'), lacks: [{ of: 'recovery' }] };
  const evidence = {
    count,
    unit: 'heals',
    ...(count > 0 && longestWaits(history, spans, progressCalls)),
  } as const;
  if (spans.length === 0) return met(recoveryGoal, 'there was no fault to recover from', evidence);
  const served = met(recoveryGoal, 'the system served clients after the last fault', evidence);
  // Some faults, such as a snapshot, leave nothing to heal. A heal that fails is a harness failure.
  const healed = Math.max(...spans.map(({ appliedIndex, endIndex = appliedIndex }) => endIndex));
  if (laps.length > 0 && hasNoCallsFrom(history, healed))
    return {
      ...notShown(recoveryGoal, 'the workload made no call after the last fault was healed'),
      lacks: [{ of: 'closing-calls' }],
    };
  let tried = 0;
  let hasLateReply = false;
  for (let index = 0; index < history.length; index++) {
    if (index < healed) hasLateReply ||= isSuccess(history, index) && history.partner(index) > healed;
    else if (isSuccess(history, index)) return served;
    else if (isClientCall(history, index)) tried++;
  }
  if (tried === 0 && hasLateReply) return served;
  const detail = `no operation ${tried === 0 ? 'was tried' : 'succeeded'} after the last fault was healed`;
  return { ...notShown(recoveryGoal, detail), lacks: [{ of: 'success' }] };
}

/** Whether no call began or ended between this index and the final phase, whose calls are often only reads. */
function hasNoCallsFrom(history: History, from: number): boolean {
  const { to } = rangeOf(history, ['warm-up', 'main', 'recovery']);
  for (let index = from; index < to; index++) if (!history.isNemesis(index)) return false;
  return true;
}
