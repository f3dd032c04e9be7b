// How many calls may end without an answer. Pure.

export interface Share {
  readonly failures: number;
  readonly calls: number;
}

/** Up to this share, timeouts and undeclared errors are rare, and harmless. */
export const maxErrorShare = 1 / 40;

/** A sample without any refusal may have missed this share. */
const unseenShare = 1 / 200;
/** A new leader or a busier machine may multiply the odds of a refusal by this much. */
const maxOddsRatio = 3;
/** In standard deviations. Real errors come in bursts, and a run compares several groups of calls. */
const proofMargin = 4;

/** `usual` is the share that the system refuses without faults. */
export function maxRefusedShare(usual: number = 0): number {
  return Math.max(unseenShare, (maxOddsRatio * usual) / (1 + (maxOddsRatio - 1) * usual));
}

/** It may be chance, so it only costs another lap. */
export function isOver({ failures, calls }: Share, limit: number): boolean {
  return failures > limit * calls;
}

export function isClearlyOver({ failures, calls }: Share, limit: number): boolean {
  return failures > limit * calls + proofMargin * Math.sqrt(calls * limit * (1 - limit));
}
