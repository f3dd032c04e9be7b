// Bugs in the replication and the commitment of log entries (§5.3, §5.4).

import { withoutSelfChecks } from './faulty-parts/removed-safeguards.ts';
import type { MutantDefinitions } from './mutant.ts';

export const logMutants = {
  'tail-dropped-with-term': {
    about: 'a node drops uncommitted entries when it sees a new term, even those that it has acknowledged',
    nemesis: ['partition', 'kill'],
    rules: { keepsUncommitted: () => false },
    unmasking: withoutSelfChecks,
  },
  'figure-8': {
    about: 'a leader commits entries of earlier terms by counting replicas',
    nemesis: ['kill', 'partition'],
    rules: { mayCommitByCounting: () => true },
    // A no-op at the start of the term would be committed together with the earlier entries, which is correct and hides the
    // bug. Without it, reads wait until something is written. That is acceptable, because the bug shows in the writes.
    unmasking: {
      ...withoutSelfChecks,
      rules: { ...withoutSelfChecks.rules, needsNoop: () => false },
      nodes: 5,
      conditions: ['crash at an event'],
    },
  },
  'no-prev-check': {
    about: 'a follower appends entries without comparing the term of the preceding entry',
    nemesis: ['partition', 'kill'],
    rules: { fitsLog: (termAtPrevIndex) => termAtPrevIndex !== undefined },
    unmasking: withoutSelfChecks,
  },
  'cuts-longer-log': {
    about: 'a follower truncates its log after every append, even without a conflict',
    nemesis: ['delay', 'reorder', 'partition'],
    rules: { conflicts: (termFound) => termFound !== undefined },
    unmasking: { ...withoutSelfChecks, conditions: ['late messages'] },
  },
  'commit-not-clamped': {
    about: "a follower commits up to the leader's commit index, including entries that it has not matched",
    nemesis: ['partition', 'reorder'],
    rules: { followerCommit: (leaderCommit, _covered, lastIndex) => Math.min(leaderCommit, lastIndex) },
    unmasking: { ...withoutSelfChecks, conditions: ['late messages'] },
  },
  'match-overstated': {
    about: "a follower acknowledges its whole log, not only the part that it has compared with the leader's",
    nemesis: ['partition', 'reorder'],
    rules: { knownMatch: (_covered, lastIndex) => lastIndex },
    unmasking: { ...withoutSelfChecks, conditions: ['late messages'] },
  },
  'old-leader-heard': {
    about: 'a follower accepts messages from a leader of an earlier term',
    nemesis: ['partition', 'pause'],
    rules: { isStaleRequest: () => false },
    unmasking: { rules: { ...withoutSelfChecks.rules, mayKeepLeading: () => true } },
  },
  'own-disk-assumed': {
    about: 'a leader counts itself before its entries are on its disk',
    nemesis: ['kill'],
    rules: { ownMatch: (_persisted, lastIndex) => lastIndex },
    unmasking: { ...withoutSelfChecks, powerLoss: true, conditions: ['crash at an event'] },
  },
} satisfies MutantDefinitions;
