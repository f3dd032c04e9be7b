// The calls for which `false` is an answer that any node may pass on, and not a node's refusal to serve.

import type { Op } from './operation.ts';

/** They return `false` if they changed nothing, because the lock is held, or the token or balance is too low. `it` is an action. */
export const answersNo: ReadonlySet<string> = new Set(['acquire', 'release', 'put', 'transfer', 'it']);

/** The message with which such an answer is recorded. */
export const returnedFalse = (f: string): string => `${f} returned false`;

export function isAnsweredNo(error: Op['error']): boolean {
  return [...answersNo].some((f) => error?.message === returnedFalse(f));
}
