// Whether the policy of a gate accepts the violations of a cell. Every kind that was found needs an entry.

import { type Attempt } from '../runner/attempt.ts';
import type { ExpectedViolation } from './gate.ts';

export interface Acceptance {
  readonly isAccepted: boolean;
  readonly note?: string;
  /** Entries for the configuration file that would accept the rest. */
  readonly entries?: readonly ExpectedViolation[];
}

/** What an entry without a kind accepts, as in configurations of earlier versions. Anything worse, such as lost data, has to be named. */
const oldValues: readonly string[] = ['stale-read', 'reads-backwards'];

/** `known`: the entries about the cell. `today` is an ISO date. */
export function acceptanceOf(
  { violations }: Pick<Attempt, 'violations'>,
  known: readonly ExpectedViolation[],
  today: string,
): Acceptance {
  const kinds = new Set(violations.map(({ shape = 'other' }) => shape));
  // Earlier versions recorded no kind of some violations.
  const found = kinds.size === 0 ? [undefined] : [...kinds];
  const current = known.filter(({ until }) => today <= until);
  const missing = found.filter((kind) => !current.some((entry) => accepts(entry, kind)));
  if (missing.length === 0) {
    const used = current.filter((entry) => found.some((kind) => accepts(entry, kind)));
    const notes = used.map(({ until, reason }) => `accepted until ${until}: ${reason}`);
    return { isAccepted: true, note: notes.join('; ') };
  }
  const past = known.find((entry) => today > entry.until && missing.some((kind) => accepts(entry, kind)));
  if (past !== undefined)
    return { isAccepted: false, note: `was accepted until ${past.until}: ${past.reason}` };
  const [entry] = current;
  if (entry === undefined) return { isAccepted: false };
  const others = missing.filter((kind) => kind !== undefined);
  return {
    isAccepted: false,
    note: `the expected violation "${entry.reason}" does not cover ${others.join(', ') || 'this kind of violation'}`,
    entries: others.map((kind) => {
      const { reason, until, ...about } = entry;
      return { ...about, kind, reason, until };
    }),
  };
}

function accepts(entry: ExpectedViolation, kind: string | undefined): boolean {
  if (entry.kind === undefined) return kind === undefined || oldValues.includes(kind);
  // As in the sentence of the verdict: `stale read`.
  return entry.kind.replaceAll(' ', '-') === kind;
}

/** Entries to copy, one a line. */
export function entryLines(entries: readonly ExpectedViolation[] = []): readonly string[] {
  return entries.map((entry) => JSON.stringify(entry));
}
