// Safeguards that would hide the bugs of several mutants. These mutants switch them off.

import { paperRules, type Rules } from '../../raft/rules.ts';
import type { Unmasking } from '../mutant.ts';
import { speculativeResult } from './faulty-results.ts';

/** A node that detects a contradiction in its own history continues, so that clients see the consequences. */
export const withoutSelfChecks = {
  rules: { mayFollow: () => true, mayTruncate: () => true, hasForgotten: () => false },
  serverRules: { resultOf: speculativeResult },
} satisfies Unmasking;

/** Nodes also answer candidates while there is a leader, so that a second vote in the same term can happen. */
export const forgetful = {
  ...withoutSelfChecks,
  rules: { ...withoutSelfChecks.rules, mayConsiderCandidate: () => true },
} satisfies Unmasking;

/**
 * All reads use the leader's lease while it is valid, except after a leadership transfer (thesis
 * §6.4.1). The leader does not step down without a majority, which would hide lease bugs.
 */
export const readsByLease = {
  isReadConfirmed: (roundAtArrival, confirmedRound, lease) =>
    paperRules.mayReadByLease({ ...lease, driftBound: 1.1 }) ||
    paperRules.isReadConfirmed(roundAtArrival, confirmedRound, lease),
  mayKeepLeading: () => true,
} satisfies Partial<Rules>;
