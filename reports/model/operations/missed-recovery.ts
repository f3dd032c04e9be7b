// The period during which a run waited for its cluster to recover, without success.

import { faultCalls } from '../../../checkers/faults/fault-spans.ts';
import { awaitRecoveryCall, type StallEvidence } from '../../../checkers/faults/liveness.ts';
import type { History } from '../../../checkers/history/history.ts';
import { durationText } from '../../../checkers/time-text.ts';

/** Times are nanoseconds since the start of the history. */
export interface MissedRecovery {
  readonly healedAt: number;
  readonly deadline: number;
  readonly sentence: string;
}

/** Undefined unless the run reached its recovery timeout. */
export function missedRecovery(history: History): MissedRecovery | undefined {
  const call = faultCalls(history).find(
    ({ f, outcome }) => f === awaitRecoveryCall && outcome.status === 'failed',
  );
  const { timeoutMs } = (call?.outcome.evidence ?? {}) as Partial<StallEvidence>;
  if (call === undefined || timeoutMs === undefined) return undefined;
  const deadline = history.time(call.completion);
  return {
    healedAt: Math.max(0, deadline - timeoutMs * 1e6),
    deadline,
    sentence: `The cluster had ${durationText(timeoutMs * 1e6)} to recover after the last heal`,
  };
}
