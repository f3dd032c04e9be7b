// Decides whether a gate's policy accepts a test's violations. Each kind of violation needs its own entry.

import { type Attempt } from '../runner/attempt.ts';
import type { ExpectedViolation } from './gate.ts';

export interface Acceptance {
  readonly isAccepted: boolean;
  readonly note?: string;
  /** Entries for the configuration file that would accept the rest. */
  readonly entries?: readonly ExpectedViolation[];
}

/**
 * The kinds that an entry without `kind` accepts, for compatibility with older configurations. Anything worse, such as data
 * loss, must be named.
 */
const oldValues: readonly string[] = ['stale-read', 'reads-backwards'];

/** `known`: the entries that match the test. `today` is an ISO date. */
export function acceptanceOf(
  { violations }: Pick<Attempt, 'violations'>,
  known: readonly ExpectedViolation[],
  today: string,
): Acceptance {
  const kinds = new Set(violations.map(({ shape = 'other' }) => shape));
  // Earlier versions did not record a kind for some violations.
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
  // Also accept the spelling used in verdicts: `stale read`.
  return entry.kind.replaceAll(' ', '-') === kind;
}

/** Entries to paste into the configuration file, one per line. */
export function entryLines(entries: readonly ExpectedViolation[] = []): readonly string[] {
  return entries.map((entry) => JSON.stringify(entry));
}
