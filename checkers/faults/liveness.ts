// What a run records in its history when its system does not serve as before after all faults were healed.

import type { Goal } from '../checklist.ts';
import type { History } from '../history/history.ts';
import { faultCalls } from './fault-spans.ts';

/** The name of this check, and of its kind of violation in `--allow` and in gates. */
export const liveness = 'liveness';

/** The nemesis call that waits for a stalled cluster. It fails at the recovery timeout. */
export const awaitRecoveryCall = 'await-recovery';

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

/** A node that served a kind of call before the faults and no longer does, while no other node has taken its place. */
export type LostService = {
  readonly node: string;
  readonly f: string;
  /** Its latest error. Absent if its calls time out. */
  readonly error?: string;
};

export function stallOf(history: History): StallEvidence | undefined {
  const evidence = evidenceOf(history) as Partial<StallEvidence>;
  return evidence.timeoutMs === undefined ? undefined : ({ attempts: 0, ...evidence } as StallEvidence);
}

export function lostServicesOf(history: History): readonly LostService[] {
  return (evidenceOf(history) as { readonly lostServices?: readonly LostService[] }).lostServices ?? [];
}

function evidenceOf(history: History): object {
  return faultCalls(history).find(({ f }) => f === awaitRecoveryCall)?.outcome.evidence ?? {};
}
