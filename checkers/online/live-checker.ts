// Checkers that follow a history while it is recorded.

import type { Op } from '../history/operation.ts';

export interface OnlineVerdict {
  readonly validity: 'valid so far' | 'invalid' | 'unknown';
  /** The key of the violation, or one that is no longer checked; absent if the model has no keys. */
  readonly key?: string;
  /** The index of the invocation of the operation whose completion made the violation certain. */
  readonly operation?: number;
  /** @internal The violation is a missed write, and a later read may show whether it is lost. */
  readonly isMissedWrite?: true;
  /** For a violation, the sentence of its counterexample. */
  readonly sentence: string;
}

export interface LiveChecker {
  /** Throws for ops that break the rules of a history. After a violation, ops are ignored. */
  append(op: Op): void;
  /** The last ops may not have been checked yet. */
  verdict(): OnlineVerdict;
  /** The verdict on all ops so far; more may follow. */
  finish(): OnlineVerdict;
}
