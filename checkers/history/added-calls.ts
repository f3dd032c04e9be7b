// The mark on the invocation of each call that Faultline has added to a test. Checkers ignore it.

import type { History } from './history.ts';

/** The member of `ext`, and so of the line in `history.jsonl`. */
export const addedField = 'faultline/added';

export type AddedMark = 'lap' | 'failover' | 'write-once' | 'deletes' | 'final' | typeof earlyTimeoutMark;

/** The mark on the calls that a thread makes while a replaced call of its own is open, and on the completion of one that is ended early. */
export const earlyTimeoutMark = 'early-timeout';

export function timedOutEarly(history: History, invocation: number): boolean {
  return history.raw.ext.get(history.partner(invocation))?.[addedField] === earlyTimeoutMark;
}

/** Undefined for a call of the test's own, and in a history without marks. */
export function addedMarkOf(history: History, invocation: number): AddedMark | undefined {
  return history.raw.ext.get(invocation)?.[addedField] as AddedMark | undefined;
}
