// Finds faults that could not be applied or healed. They are read from the history, so a live run and a saved run give the
// same result.

import { faultCalls } from '../../../checkers/faults/fault-spans.ts';
import { awaitRecoveryCall } from '../../../checkers/faults/liveness.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { HarnessProblem } from '../../api/run.ts';

export function faultProblems(history: History): HarnessProblem[] {
  return faultCalls(history).flatMap(({ f, completion, outcome: { status, reason } }) => {
    // A system without a leader or progress after the last heal is unavailable, which is not a failure of the harness.
    if (status !== 'failed' || f === 'await-leader' || f === awaitRecoveryCall) return [];
    const at = (history.time(completion) / 1e9).toFixed(1);
    return [{ stage: `fault ${f} at ${at} s`, message: reason ?? 'it had no visible effect' }];
  });
}
