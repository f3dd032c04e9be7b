// Keeps the verdict of a history file to one readable line, however long the file's values and errors are. Pure.

import { type Ignored, ignoredClause } from '../../checkers/ignored.ts';
import { plural } from '../../checkers/plural.ts';
import { reworded } from '../../checkers/wording.ts';
import type { TestRun } from '../run-directory/finished-run.ts';
import type { Verdict } from '../verdict/conclude.ts';

/** The longest explanation of a short key's violation fits, with its hints. */
const maxLength = 399;

/** First counts the unchecked parts instead of naming them. A claim that is still too long is cut, and repeated in a note. */
export function shortenVerdict(
  verdict: Verdict,
  ignored: readonly Ignored[],
): Pick<TestRun, 'verdict' | 'notes'> {
  const excess = verdict.sentence.length - maxLength;
  if (excess <= 0) return { verdict };
  const whole = verdict.reason;
  const claim = reworded(whole, ignoredClause(ignored), '');
  const unchecked = ignored.length === 0 ? '' : `; not checked: ${plural(ignored.length, 'item')}`;
  const room = whole.length - excess - unchecked.length;
  const isCut = claim.length > room;
  const reason =
    (isCut ? `${claim.slice(0, room - 1).replace(/ \S{0,20}$|\p{Cs}$/u, '')}…` : claim) + unchecked;
  return {
    verdict: { ...verdict, reason, sentence: reworded(verdict.sentence, whole, reason) },
    ...(isCut && { notes: [`In full: ${claim}`] }),
  };
}
