// How many operations a valid result has checked. Pure.

import { plural } from './plural.ts';

export interface CheckedCount {
  readonly operations: number;
  /** The part of the summary that has this number. The summary makes sense without it. */
  readonly clause: string;
}

export function checkedCountOf(operations: number): CheckedCount {
  return { operations, clause: `: ${plural(operations, 'operation')} checked` };
}
