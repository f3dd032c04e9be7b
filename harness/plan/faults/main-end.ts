// When the main phase of a finished run was due to end, for a test that repeats its faults as a list of calls.

import { firstFailoverOf } from '../../../checkers/faults/first-failover.ts';
import type { History } from '../../../checkers/history/history.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { PlanSummary } from '../../run/finished-run.ts';
import type { SavedConfig } from '../config/saved-config.ts';
import { unmarkedFailoverMs } from '../released/unmarked-failover.ts';

/** The time limit, and what the opening lap and the first failover have added to it. `plan` is the one that the run saved. */
export function dueEndMs(plan: PlanSummary, config: SavedConfig, history: History): number {
  const limitMs = plan.timeLimitMs + (plan.addedWarmUpMs ?? 0);
  if (config.faultCalls !== undefined || config.faults !== undefined) return limitMs;
  if (!plan.marksAddedCalls) return limitMs + unmarkedFailoverMs(history, limitMs);
  const { from = 0, to = 0 } = firstFailoverOf(history) ?? {};
  return limitMs + Math.floor((to - from) / nanosPerMs);
}
