// Checks the offsets from which new consumers of a log start: none may be past what clients have committed, or records would be missed.
// A lower one only has the effect that some records are processed again.

import type { Operation } from '../../history/operation.ts';
import { actor } from '../../linearizability/explain/explanation.ts';
import { isInteger } from '../counter/amount.ts';
import type { Anomalies } from '../object-checker.ts';

/** `operations`: of one log, by invocation. */
export function findUncommitted(operations: readonly Operation[], found: Anomalies): void {
  const commits = operations.filter(({ call }) => call.f === 'commit' && isInteger(call.value));
  const reads = operations.filter(({ call }) => call.f === 'committed');
  let next = 0;
  let highest: Operation | undefined;
  for (const read of reads.toSorted((a, b) => a.completedAt - b.completedAt)) {
    for (; (commits[next]?.invokedAt ?? Infinity) < read.completedAt; next++) {
      const commit = commits[next];
      if (commit !== undefined && offsetOf(commit) > offsetOf(highest)) highest = commit;
    }
    const offset = read.result?.value;
    // Some servers return the offset at which a consumer continues.
    const max = offsetOf(highest) + 1;
    if (!isInteger(offset) || offset <= max) continue;
    const last = highest;
    const known =
      last === undefined ? 'no client had committed any' : `clients had committed at most ${max - 1}`;
    found.find('uncommitted', () => ({
      title: 'wrong committed offset',
      shape: 'impossible-count',
      happened: `${actor(read)} found committed offset ${offset}, though ${known}`,
      because: ['a consumer that resumes from the committed offset must not miss any record'],
      operations: [last, read],
      evidence: { found: String(offset), least: 0, most: max },
    }));
  }
}

function offsetOf(commit: Operation | undefined): number {
  return commit === undefined ? -1 : Number(commit.call.value);
}
