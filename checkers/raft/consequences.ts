// Tells the breaches that show a bug from those that only follow from it, so that one bug is one finding.

import type { Breach, RaftRuleName } from './rule-names.ts';

/** Once logs disagree about an entry, correct code breaks these too. */
const ofDamagedLogs: readonly RaftRuleName[] = [
  'diverged',
  'committed-entry-lost',
  'entries-forgotten',
  'vote-for-older-log',
  'unmatched-append',
  'unmatched-commit',
  'commit-without-majority',
  'old-term-committed',
];

/** By rule: the others that the same bug may break later. */
const consequences: Readonly<Record<RaftRuleName, readonly RaftRuleName[]>> = {
  'term-decreased': ['term-lost', 'two-votes', 'two-leaders', ...ofDamagedLogs],
  'term-lost': ['term-decreased', 'two-votes', 'two-leaders', ...ofDamagedLogs],
  'two-votes': ['term-lost', 'two-leaders', 'diverged'],
  'leader-without-majority': ['two-leaders', 'diverged', 'committed-entry-lost'],
  'vote-for-older-log': ['entries-forgotten', 'committed-entry-lost'],
  'entries-forgotten': ['vote-for-older-log', 'diverged', 'committed-entry-lost'],
  'commit-without-majority': ['old-term-committed', 'committed-entry-lost', 'unmatched-commit'],
  'old-term-committed': ['committed-entry-lost'],
  'two-leaders': ['two-votes', ...ofDamagedLogs],
  'unmatched-append': ofDamagedLogs,
  'unmatched-commit': ofDamagedLogs,
  'committed-entry-lost': ofDamagedLogs,
  diverged: ofDamagedLogs,
};

/** The breaches that no earlier one explains. `breaches` must be in order. */
export function independentBreaches(breaches: readonly Breach[]): readonly Breach[] {
  return breaches.filter(
    ({ rule }, i) => !breaches.slice(0, i).some((earlier) => consequences[earlier.rule].includes(rule)),
  );
}
