// The search leaves out the reads that may be stale. Such a read must still return a state that some write can have caused.

import type { Budget } from '../../../checker.ts';
import { agree, type Facts } from '../facts/facts.ts';
import type { Write } from '../facts/writes.ts';
import { kvClause, operationAt } from '../kv-text.ts';
import type { Finding, Findings } from './findings.ts';

/** The first read that may be stale, and that no write explains. Undefined if there is none, or the budget is exhausted. */
export function unexplainedStaleRead(
  { kv, writes }: Facts,
  found: Findings,
  budget: Budget,
): Finding | undefined {
  for (const { id, completedAt, entries = [], mayBeStale } of kv.calls) {
    if (mayBeStale !== true) continue;
    if (budget.giveUp(0) !== undefined) return undefined;
    for (const { key, value, version, modRevision: revision } of entries) {
      const explains = (write: Write): boolean =>
        write.call.invokedAt < completedAt &&
        mayEqual(version, write.call.version) &&
        mayEqual(revision, write.call.revision) &&
        agree(write, { key, value, revision, isDelete: false });
      if (writes.byKey.get(key)?.all.some(explains) === true) continue;
      return {
        shape: 'other',
        title: 'unexpected version',
        happened: `${found.actor(id)} ${kvClause(operationAt(found.history, id))}, but ${key} never had that state`,
        because: [`no write of ${key} that began before the read ended has that value and version`],
        operations: [id],
        element: 'the result',
        fault: 'unexpected',
      };
    }
  }
  return undefined;
}

function mayEqual(a: unknown, b: unknown): boolean {
  return a === undefined || b === undefined || a === b;
}
