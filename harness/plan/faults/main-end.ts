// When the main phase of a finished run was due to end, for a test that repeats its faults as a list of calls.

import { faultCalls, phases } from '../../../checkers/faults/fault-spans.ts';
import { firstFailoverOf } from '../../../checkers/faults/first-failover.ts';
import type { History } from '../../../checkers/history/history.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import type { SavedConfig } from '../config/saved-config.ts';

/** The time limit, and what the opening lap and the first failover have added to it. `plan` is the one that the run saved. */
export function dueEndMs(plan: PlanSummary, config: SavedConfig, history: History): number {
  const limitMs = plan.timeLimitMs + (plan.addedWarmUpMs ?? 0);
  const hadStorms = faultCalls(history).some(({ outcome }) => outcome.evidence.conditions !== undefined);
  if (hadStorms) return Math.floor(actualEndMs(plan, history));
  if (config.faultCalls !== undefined || config.faults !== undefined) return limitMs;
  const { from = 0, to = 0 } = firstFailoverOf(history) ?? {};
  return limitMs + Math.floor((to - from) / nanosPerMs);
}

/** For a main phase with waits, which outlasts the time limit. A run that was stopped at its violation has no recovery phase. */
export function actualEndMs(plan: PlanSummary, history: History): number {
  const recovery = phases(history).find(({ name }) => name === 'recovery');
  const lastMs = history.length === 0 ? 0 : history.time(history.length - 1) / nanosPerMs;
  return recovery === undefined ? Math.max(plan.timeLimitMs, lastMs) : recovery.time / nanosPerMs;
}
