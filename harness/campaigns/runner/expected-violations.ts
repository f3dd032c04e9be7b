// Decides whether the configuration accepts a run's violations. Each kind or signature needs its own entry.

import type { TestPlan } from '../../controller/state/test-plan.ts';
import { knownSpelling } from '../../core/known-spelling.ts';
import { separated } from '../../plan/flags/flag-values.ts';
import { type Attempt, hasSignature, signatureOf, type Violation, type ViolationName } from './attempt.ts';
import type { ExpectedViolation } from './policy.ts';

export interface Acceptance {
  readonly isAccepted: boolean;
  readonly note?: string;
  /** Entries for the configuration file that would accept the rest. */
  readonly entries?: readonly ExpectedViolation[];
}

/** What an entry can select. */
export interface Selectable {
  readonly test?: string;
  readonly workload: string;
  readonly system: string;
  readonly environment: string;
  readonly faults: readonly string[];
  /** The entries of `faults` that never took effect. */
  readonly unusedFaults?: readonly string[];
  /** Such as `sync=lazy`, for each setting of the adapter. */
  readonly settings?: readonly string[];
}

/**
 * The kinds that an entry without `kind` and `signature` accepts. It was written for one known bug, so anything worse, such as
 * data loss, must be named.
 */
const oldValues: readonly string[] = ['stale-read', 'reads-backwards'];

/** How long a suggested entry lasts. */
const acceptedDays = 30;

export function today(): string {
  return new Date().toISOString().slice(0, 10);
}

export function isAbout(known: ExpectedViolation, test: Selectable): boolean {
  const { faults, unusedFaults = [], settings = [] } = test;
  return (
    (['test', 'workload', 'environment'] as const).every(
      (name) => known[name] === undefined || known[name] === test[name],
    ) &&
    (known.system === undefined || knownSpelling(known.system, [test.system]) === test.system) &&
    (known.fault === undefined || faults.includes(known.fault)) &&
    (known.faults ?? []).every((fault) => faults.includes(fault) && !unusedFaults.includes(fault)) &&
    (known.settings === undefined || separated(known.settings).every((each) => settings.includes(each)))
  );
}

/** Empty if the adapter has no settings. */
export function settingsOf({ settings = {} }: Pick<TestPlan, 'settings'>): Pick<Selectable, 'settings'> {
  const values = Object.entries(settings).map(([name, value]) => `${name}=${value}`);
  return values.length === 0 ? {} : { settings: values };
}

/** `known`: the entries that match the test. `day` is today's ISO date. */
export function acceptanceOf(
  { violations }: Pick<Attempt, 'violations'>,
  known: readonly ExpectedViolation[],
  day: string,
): Acceptance {
  const current = known.filter(({ until }) => day <= until);
  const missing = violations.filter((each) => !current.some((entry) => accepts(entry, each)));
  if (violations.length > 0 && missing.length === 0) {
    const used = current.filter((entry) => violations.some((each) => accepts(entry, each)));
    return { isAccepted: true, note: [...new Set(used.map(acceptanceNote))].join('; ') };
  }
  const past = known.find((entry) => day > entry.until && missing.some((each) => accepts(entry, each)));
  if (past !== undefined)
    return { isAccepted: false, note: `was accepted until ${past.until}: ${past.reason}` };
  const [entry] = current;
  if (entry === undefined) return { isAccepted: false };
  const { reason, until: _until, kind: _kind, signature, ...about } = entry;
  const nameOf = (each: Violation) => (signature === undefined ? (each.shape ?? 'other') : signatureOf(each));
  const others = [...new Set(missing.map(nameOf))];
  return {
    isAccepted: false,
    note: `the expected violation "${reason}" does not cover ${others.join(', ') || 'this kind of violation'}`,
    entries: others.map((name) => ({
      ...about,
      ...(signature === undefined ? { kind: name } : { signature: name }),
      ...suggestedTerms(day),
    })),
  };
}

/** The reason and the last day of an entry that a report offers for a violation found at this time. */
export function suggestedTerms(foundAt: string): Pick<ExpectedViolation, 'reason' | 'until'> {
  const end = new Date(Date.parse(foundAt) + acceptedDays * 86_400_000);
  return { reason: 'known bug', until: end.toJSON()?.slice(0, 10) };
}

/** The signatures and kinds that these entries accept on this day. */
export function acceptedNames(known: readonly ExpectedViolation[], day: string): readonly string[] {
  const current = known.filter(({ until }) => day <= until);
  return [
    ...new Set(
      current.flatMap(({ signature, kind }) => signature ?? kind?.replaceAll(' ', '-') ?? oldValues),
    ),
  ];
}

export function acceptanceNote({ until, reason }: ExpectedViolation): string {
  return `accepted until ${until}: ${reason}`;
}

/**
 * Compares only the kind and the signature. An entry for a loss also accepts data that is only missing, and one for a symptom of a
 * call that was applied twice accepts that call.
 */
export function accepts(entry: ExpectedViolation, violation: ViolationName): boolean {
  const { suspectedLoss, symptoms = [] } = violation;
  const otherShapes = suspectedLoss === undefined ? symptoms : [suspectedLoss, ...symptoms];
  return namesKind(entry, violation) || otherShapes.some((shape) => namesKind(entry, { shape }));
}

function namesKind({ kind, signature }: ExpectedViolation, violation: ViolationName): boolean {
  const { shape = 'other' } = violation;
  if (signature !== undefined && !hasSignature(violation, signature)) return false;
  if (kind === undefined) return signature !== undefined || oldValues.includes(shape);
  // Also accept the spelling used in verdicts: `stale read`.
  return kind.replaceAll(' ', '-') === shape;
}

/** Entries to paste into the configuration file, one per line. */
export function entryLines(entries: readonly ExpectedViolation[] = []): readonly string[] {
  return entries.map((entry) => JSON.stringify(entry));
}
