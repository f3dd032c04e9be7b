// What the words of a kind of error say about its cause. Pure.

import { isOutageText, meaningOf } from '../../../checkers/history/error-meanings.ts';

const conflictWords =
  /conflict|concurrent(?:ly| update| modification)|contention|could not serialize|serialization failure|deadlock|(?:has|was|client) (?:been )?(?:changed|modified)|\((?:409|412)\)/i;

/** Whether a kind of error says that the call lost a race with another client's. */
export function isConflictKind(kind: string): boolean {
  return !isOutageKind(kind) && (conflictWords.test(kind) || meaningOf({ code: kind }) === 'rejected');
}

export function isOutageKind(kind: string): boolean {
  return isOutageText(kind) || /\(5\d\d\)$/.test(kind);
}
