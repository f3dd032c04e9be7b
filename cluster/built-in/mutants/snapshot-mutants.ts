// Bugs in snapshots (§7).

import { mergeEffects } from '../raft/effects.ts';
import { snapshotText } from '../server/storage/snapshot-text.ts';
import {
  inconsistentSnapshotText,
  slowSnapshotText,
  withoutResults,
} from './faulty-parts/faulty-snapshots.ts';
import { forgetful, withoutSelfChecks } from './faulty-parts/removed-safeguards.ts';
import type { MutantDefinitions } from './mutant.ts';

/** Frequent snapshots and short logs, so that a follower that lags slightly gets a snapshot. */
const frequentSnapshots = { snapshotEvery: 5, keepEntries: 0 };

export const snapshotMutants = {
  'snapshot-without-results': {
    about: 'a snapshot contains client sessions without their executed commands',
    nemesis: ['kill', 'partition'],
    serverRules: { snapshotText: (machine, clock) => snapshotText(withoutResults(machine), clock) },
    unmasking: { ...frequentSnapshots, conditions: ['sessions'] },
  },
  'old-snapshot-taken': {
    about: 'a follower installs a snapshot that is older than its state',
    nemesis: ['delay', 'reorder', 'partition'],
    rules: { isSnapshotNewer: () => true },
    // Short logs are needed: a follower whose log still has the snapshot's last entry keeps its log, which hides the bug.
    unmasking: { ...withoutSelfChecks, ...frequentSnapshots, conditions: ['late messages'] },
  },
  'snapshot-mislabelled': {
    about: 'a snapshot claims to cover entries that were applied while it was written',
    nemesis: ['kill', 'partition', 'snapshot'],
    serverRules: { markOf: (taken, now) => now() ?? taken },
    unmasking: { ...frequentSnapshots, serverRules: { snapshotText: slowSnapshotText } },
  },
  'snapshot-of-first-members': {
    about: 'a snapshot contains the initial configuration instead of the current one',
    nemesis: ['membership', 'kill', 'partition'],
    rules: { snapshotMembership: (_asOfIndex, first) => first },
    unmasking: { ...withoutSelfChecks, ...frequentSnapshots, conditions: ['membership changes'] },
  },
  'wrong-log-kept': {
    about: 'a follower keeps its log after a snapshot although the last covered entry has another term',
    nemesis: ['partition', 'kill'],
    rules: { keepsLog: (termFound) => termFound !== undefined },
    unmasking: { ...withoutSelfChecks, ...frequentSnapshots },
  },
  'snapshots-mixed': {
    about: 'a follower combines chunks of two snapshots',
    nemesis: ['kill', 'partition'],
    rules: { isSameSnapshot: () => true },
    unmasking: frequentSnapshots,
  },
  'moving-snapshot': {
    about: 'a snapshot is written from a state that changes meanwhile',
    nemesis: ['kill', 'partition'],
    serverRules: { snapshotText: inconsistentSnapshotText },
    unmasking: frequentSnapshots,
  },
  'term-of-snapshot': {
    about: 'a node that installs a snapshot adopts its term, and forgets its own term and vote',
    nemesis: ['kill', 'partition'],
    serverRules: {
      merged(steps) {
        const { persist, ...merged } = mergeEffects(steps);
        if (persist?.snapshot === undefined) return { ...merged, ...(persist && { persist }) };
        const hardState = { term: persist.snapshot.term, votedFor: null };
        return { ...merged, persist: { ...persist, hardState } };
      },
    },
    unmasking: { ...forgetful, ...frequentSnapshots, conditions: ['crash at an event'] },
  },
  'committed-at-restart': {
    about: 'a node treats its whole log as committed after a restart',
    nemesis: ['kill', 'partition'],
    rules: { committedAtRestart: (_snapshotIndex, lastIndex) => lastIndex },
    unmasking: withoutSelfChecks,
  },
  'applied-again': {
    about: 'after a restart, a node reapplies log entries that its snapshot already covers',
    nemesis: ['kill', 'power'],
    rules: { appliedAtRestart: (_snapshotIndex, logBase) => logBase },
    unmasking: { snapshotEvery: 5, keepEntries: 5 },
  },
} satisfies MutantDefinitions;
