// What a run records in its history when its system does not serve after all faults were healed.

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

/** Whether the nemesis call only waits for the cluster, and changes nothing. */
export function isWait(f: string): boolean {
  return f === awaitLeaderCall || f === awaitRecoveryCall;
}
