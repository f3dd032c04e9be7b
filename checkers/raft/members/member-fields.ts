// Decides which entries may change the members, among those that only have a field that is named after members. Changes are rare,
// so a field that most entries have is an ordinary one, such as the proposer's `memberId`. It marks only where its value changes.

import { DefaultMap } from '../collections.ts';
import type { MemberField, RaftEntry } from '../events.ts';
import type { LoggedChange } from './logged-changes.ts';

/** One of the entries that were read. */
export interface SightedEntry extends LoggedChange, Pick<RaftEntry, 'isConfiguration' | 'memberFields'> {
  /** No earlier entry of its term was read. Many stores write a no-op or the members there. */
  readonly beginsTerm: boolean;
}

/** Fewer entries with a field, or fewer new values, may all be changes of members. */
const minRoutineCount = 20;

/** `entries` are in order of term and index. */
export function markedByFields(entries: readonly SightedEntry[]): ReadonlySet<SightedEntry> {
  const holders = new DefaultMap<string, SightedEntry[]>(() => []);
  for (const entry of entries) for (const { name } of entry.memberFields ?? []) holders.of(name).push(entry);
  const ordinaryCount = entries.filter(isOrdinary).length;
  const isRoutine = (withField: readonly SightedEntry[]): boolean => {
    const count = withField.filter(isOrdinary).length;
    return withField.length === entries.length || (count >= minRoutineCount && 2 * count > ordinaryCount);
  };
  return new Set(
    [...holders].flatMap(([name, withField]) =>
      isRoutine(withField) ? withNewValue(entries, name) : withField,
    ),
  );
}

function isOrdinary({ beginsTerm, isConfiguration }: SightedEntry): boolean {
  return !beginsTerm && !isConfiguration;
}

function withNewValue(entries: readonly SightedEntry[], name: string): readonly SightedEntry[] {
  const changes: SightedEntry[] = [];
  let hasLists = false;
  let last: { readonly term: number; readonly field: MemberField | undefined } | undefined;
  for (const entry of entries) {
    const field = entry.memberFields?.find((each) => each.name === name);
    if (field === undefined && !isOrdinary(entry)) continue;
    hasLists ||= field?.isList === true;
    const differs = last !== undefined && last.field?.hash !== field?.hash;
    // A single value may name the leader. And a new leader may lack the last change, and make it again.
    const isNew = last?.term === entry.term ? differs : changes.length > 0 || (hasLists && differs);
    if (isNew) changes.push(entry);
    last = { term: entry.term, field };
  }
  // A single value that keeps changing is data, and not a version or a count of the members.
  return hasLists || changes.length < minRoutineCount ? changes : [];
}
