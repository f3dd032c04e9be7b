// Checks that a get or a list that returns a revision shows exactly the state at that revision.

import { agree, type Facts } from '../facts/facts.ts';
import type { Entry, KvCall } from '../specification/kv-history.ts';
import type { ChangeLog, KnownChange } from './change-log.ts';
import { type Finding, type Findings, stateText } from './findings.ts';

/** A key with what a read returned for it; no entry if it was absent. */
export type Observation = readonly [key: string, entry: Entry | undefined];

export function observationsOf(read: KvCall, facts: Facts): readonly Observation[] {
  const { f, key, entries = [] } = read;
  if (f !== 'list') return [[key, entries[0]]];
  return [
    ...entries.map((entry) => [entry.key, entry] as const),
    ...facts.omittedBy(read).map((omitted) => [omitted, undefined] as const),
  ];
}

/** Reports at most one wrong key. */
export function checkSnapshot(read: KvCall, facts: Facts, log: ChangeLog, found: Findings): void {
  const revision = read.revision as number;
  for (const seen of observationsOf(read, facts)) {
    const [key, entry] = seen;
    const source = entry?.value === undefined ? undefined : facts.writes.first(key, entry.value);
    const writtenAt =
      entry?.modRevision ??
      (source?.isUnique === true ? facts.revisions[source.index] : undefined) ??
      Number.NaN;
    if (writtenAt > revision)
      return found.add('inconsistent', () => fromTheFuture(read, seen, writtenAt, facts, found));
    const [latest] = log.around(key, revision);
    if (latest === undefined || writtenAt >= latest.revision) continue;
    const mayBeCurrent =
      entry === undefined
        ? latest.isDelete || log.mayHide(key, 'deletes', latest.revision, revision)
        : Number.isNaN(writtenAt) &&
          ((!latest.isDelete &&
            (latest.value === undefined ||
              agree({ value: latest.value }, { ...entry, isDelete: false, revision }))) ||
            log.mayHide(key, 'puts', latest.revision, revision));
    if (!mayBeCurrent) return found.add('inconsistent', () => missedChange(read, seen, latest, found));
  }
}

function returned({ id, revision }: KvCall, [key, entry]: Observation, found: Findings): string {
  return `${found.actor(id)} returned ${stateText(key, entry)} at revision ${found.revision(revision as number)}`;
}

function missedChange(read: KvCall, seen: Observation, missed: KnownChange, found: Findings): Finding {
  return {
    shape: 'torn-read',
    title: `inconsistent ${read.f}`,
    happened: `${returned(read, seen, found)}, and missed ${found.change(missed)}`,
    because: [`a ${read.f} shows all writes up to its revision`],
    operations: [missed.by, read.id],
    element: found.change(missed),
    fault: 'lost',
  };
}

function fromTheFuture(
  read: KvCall,
  seen: Observation,
  writtenAt: number,
  facts: Facts,
  found: Findings,
): Finding {
  return {
    shape: 'torn-read',
    title: `inconsistent ${read.f}`,
    happened: `${returned(read, seen, found)}, which was written at revision ${found.revision(writtenAt)}`,
    because: [`a ${read.f} shows no write after its revision`],
    operations: [facts.byRevision.get(writtenAt)?.shownBy, read.id],
    element: stateText(...seen),
    fault: 'unexpected',
  };
}
