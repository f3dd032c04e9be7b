// The search leaves out the reads that may be stale. Such a read must still return a state that its key had before the read ended.

import type { Budget } from '../../../checker.ts';
import { agree, type Facts } from '../facts/facts.ts';
import type { Write } from '../facts/writes.ts';
import { kvClause, operationAt } from '../kv-text.ts';
import type { Entry, KvCall } from '../specification/kv-history.ts';
import type { Finding, Findings } from './findings.ts';

/** An entry of a read that may be stale, which only some orders of the writes explain. */
export interface DoubtfulEntry {
  readonly read: KvCall;
  readonly entry: Entry;
  /** The first write that can have stored it; undefined if none can. */
  readonly source: Write | undefined;
}

/** Incomplete if the budget is exhausted. */
export function doubtfulEntries({ kv, writes }: Facts, budget: Budget): DoubtfulEntry[] {
  const doubtful: DoubtfulEntry[] = [];
  for (const read of kv.calls) {
    if (read.mayBeStale !== true) continue;
    if (budget.giveUp(0) !== undefined) break;
    for (const entry of read.entries ?? []) {
      const { key, value, version, modRevision: revision } = entry;
      const sources = (writes.byKey.get(key)?.all ?? []).filter(
        (write) =>
          write.call.invokedAt < read.completedAt &&
          mayEqual(version, write.call.version) &&
          mayEqual(revision, write.call.revision) &&
          agree(write, { key, value, revision, isDelete: false }),
      );
      const isCertain = ({ call }: Write): boolean =>
        call.completedAt < read.completedAt &&
        (version ?? call.version) === call.version &&
        (revision ?? call.revision) === call.revision;
      if (!sources.some(isCertain)) doubtful.push({ read, entry, source: sources[0] });
    }
  }
  return doubtful;
}

/** A get that means the same as the entry, and that the search does not leave out: it begins together with the entry's first source. */
export function asEarlyGet({ read, entry, source }: DoubtfulEntry): KvCall {
  const { id, completedAt } = read;
  const invokedAt = source?.call.invokedAt ?? read.invokedAt;
  return {
    id,
    f: 'get',
    key: entry.key,
    invokedAt,
    completedAt,
    outcome: 'ok',
    changes: [],
    entries: [entry],
  };
}

/** The finding for an entry without a source. */
export function impossibleState({ read: { id }, entry: { key } }: DoubtfulEntry, found: Findings): Finding {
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

function mayEqual(a: unknown, b: unknown): boolean {
  return a === undefined || b === undefined || a === b;
}
