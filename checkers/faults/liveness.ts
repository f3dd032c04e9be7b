// Reports a cluster that accepted no write after all faults were healed. The run waits for one, and records the outcome in its history.

import type { CheckResult } from '../checker.ts';
import type { History } from '../history/history.ts';
import { plural } from '../plural.ts';
import { faultCalls } from './fault-spans.ts';

/** The name of this check, and of its kind of violation in `--allow` and in gates. */
export const liveness = 'liveness';

/** The nemesis call that waits for a stalled cluster. It fails at the recovery timeout. */
export const awaitRecoveryCall = 'await-recovery';

export type StallEvidence = {
  readonly timeoutMs: number;
  /** The number of writes that were invoked after the heal. */
  readonly attempts: number;
  /** The end of each node's log. */
  readonly lastLines: { readonly [node: string]: readonly string[] };
  /** Why the store is not blamed. */
  readonly excuse?: string;
};

/** Undefined unless the run gave up waiting for its cluster. An allowed or excused stall is unknown, because the test could not finish. */
export function livenessResult(history: History, isAllowed: boolean): CheckResult | undefined {
  const call = faultCalls(history).find(
    ({ f, outcome }) => f === awaitRecoveryCall && outcome.status === 'failed',
  );
  if (call === undefined) return undefined;
  const details = call.outcome.evidence as Partial<StallEvidence>;
  const { timeoutMs, attempts = 0 } = details;
  if (timeoutMs === undefined) return undefined;
  const excuse = isAllowed ? `--allow ${liveness} accepts it` : details.excuse;
  const stall = `did not recover: ${plural(attempts, 'write')} attempted in the ${timeoutMs / 1000} s after all faults were healed, and none succeeded`;
  if (excuse === undefined) return { validity: 'invalid', summary: stall, details };
  const summary = `${stall} (not a violation, because ${excuse})`;
  return { validity: 'unknown', summary, details, lacks: [{ of: 'recovery' }] };
}
