// Reports a cluster that accepted no write after all faults were healed. The run waits for one, and records the outcome in its history.

import type { CheckResult } from '../checker.ts';
import { type Goal, notShown, violated } from '../checklist.ts';
import type { History } from '../history/history.ts';
import { plural } from '../plural.ts';
import { faultCalls } from './fault-spans.ts';

/** The name of this check, and of its kind of violation in `--allow` and in gates. */
export const liveness = 'liveness';

/** The nemesis call that waits for a stalled cluster. It fails at the recovery timeout. */
export const awaitRecoveryCall = 'await-recovery';

export const recoveryGoal: Goal = { kind: 'recovery', name: 'after the last heal' };

export type StallEvidence = {
  readonly timeoutMs: number;
  /** The number of writes that were invoked after the heal. */
  readonly attempts: number;
  /** The end of each node's log. */
  readonly lastLines: { readonly [node: string]: readonly string[] };
  /** Why the store is not blamed. */
  readonly excuse?: string;
  /** A correct store may stay down in this run, so the stall is not even suspicious. */
  readonly mayStayDown?: boolean;
  /** Writes had succeeded after the heal. The timeout and the attempts count from the last of them. */
  readonly isRelapse?: boolean;
};

/** Undefined unless the run ended while it waited for its cluster. An allowed or excused stall is unknown, because the test could not finish. */
export function livenessResult(history: History, isAllowed: boolean): CheckResult | undefined {
  const { outcome } = faultCalls(history).find(({ f }) => f === awaitRecoveryCall) ?? {};
  const details = (outcome?.evidence ?? {}) as Partial<StallEvidence>;
  const { timeoutMs, attempts = 0, mayStayDown = false, isRelapse = false } = details;
  if (timeoutMs === undefined) return undefined;
  const since = isRelapse
    ? 'after the last successful one, with all faults healed'
    : 'after all faults were healed';
  const stall = `did not recover: ${plural(attempts, 'write')} attempted in the ${timeoutMs / 1000} s ${since}, and none succeeded`;
  const excuse = isAllowed ? `--allow ${liveness} accepts it` : details.excuse;
  if (excuse === undefined)
    return { validity: 'invalid', summary: stall, details, checklist: [violated(recoveryGoal, stall)] };
  const summary = `${stall} (not a violation, because ${excuse})`;
  const item = notShown(recoveryGoal, summary, isAllowed || mayStayDown ? undefined : 'stall');
  return { validity: 'unknown', summary, details, lacks: [{ of: 'recovery' }], checklist: [item] };
}
