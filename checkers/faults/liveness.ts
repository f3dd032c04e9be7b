// What a run records in its history when its system does not serve as before after all faults were healed.

import type { Goal } from '../checklist.ts';

/** The name of this check, and of its kind of violation in `--allow` and in gates. */
export const liveness = 'liveness';

/** The nemesis makes this call as soon as it has healed all faults. */
export const awaitLeaderCall = 'await-leader';

/** The nemesis call that waits for a closing lap. It fails at the recovery timeout. */
export const awaitRecoveryCall = 'await-recovery';

/** The value of that call. */
export const lapValue = 'lap';

export const recoveryGoal: Goal = { kind: 'recovery', name: 'after the last heal' };

/** No node accepted a write. */
export type StallEvidence = {
  readonly timeoutMs: number;
  /** The number of writes that were invoked after the heal. */
  readonly attempts: number;
  /** The end of each node's log. */
  readonly lastLines: { readonly [node: string]: readonly string[] };
  /** The nodes that serve clients, and that no writer called. */
  readonly untried?: readonly string[];
  /** Writes had succeeded after the heal. The timeout and the attempts count from the last of them. */
  readonly isRelapse?: boolean;
};

/** A node that served a kind of call before the faults and no longer does so reliably, while no other node has taken its place. */
export type LostService = {
  readonly node: string;
  readonly f: string;
  /** Its latest error. Absent if its calls time out. */
  readonly error?: string;
  /** Present if some of its calls still succeed. `kind` is the error without its IDs. */
  readonly partial?: {
    readonly failures: number;
    readonly calls: number;
    readonly kind: string;
    readonly hasTimedOut?: true;
  };
  /** It had served after the last heal, and fails after the quiet time. */
  readonly isLate?: true;
  /** Its latest error, without its IDs, if it is an action that is always refused. */
  readonly refusal?: string;
};

/** Whether the nemesis call only waits for the cluster, and changes nothing. */
export function isWait(f: string): boolean {
  return f === awaitLeaderCall || f === awaitRecoveryCall;
}
