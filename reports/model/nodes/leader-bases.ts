// How a run knew its leaders.

import { faultCalls } from '../../../checkers/faults/fault-spans.ts';
import type { LeaderBasis } from '../../../harness/nemesis/leaders/find-leaders.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';

/** Empty if it knew none, or inferred one and did not record from what. */
export function leaderBases({ history, watched }: TestRun): readonly LeaderBasis[] {
  const lines = (watched?.leaders ?? []).filter(({ term }) => term !== undefined);
  const recorded = faultCalls(history).map(({ outcome }) => outcome.evidence.leaderBasis);
  const inferred = (['writes', 'traffic'] as const).filter((basis) => recorded.includes(basis));
  return lines.some(({ isInferred }) => !isInferred) ? ['claim', ...inferred] : inferred;
}
