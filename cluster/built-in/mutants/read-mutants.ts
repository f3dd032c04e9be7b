// Bugs in reads (§8, thesis §6.4).

import { paperRules } from '../raft/rules.ts';
import { readsByLease } from './faulty-parts/removed-safeguards.ts';
import { readUncommitted, recordWrite } from './faulty-parts/transaction-reads.ts';
import type { MutantDefinitions } from './mutant.ts';

const pinned = ['pinned readers'] as const;

export const readMutants = {
  'stale-read': {
    about: 'a leader answers reads without confirming that it is still the leader',
    nemesis: ['partition', 'pause'],
    rules: { isReadConfirmed: () => true },
    unmasking: { rules: { mayKeepLeading: () => true }, conditions: pinned },
  },
  'local-read': {
    about: 'every node answers reads from its own state',
    nemesis: [],
    serverRules: { mayReadOwnState: () => true },
  },
  'wall-clock-lease': {
    about: 'a leader answers reads during its lease, which it measures with the wall clock',
    nemesis: ['partition', 'clock'],
    serverRules: { leaseTimeMs: (host) => host.wall() },
    // Otherwise the leader would notice the clock change, which hides the bug.
    unmasking: { rules: { ...readsByLease, mayTrustClock: () => true }, conditions: pinned },
  },
  'lease-without-end': {
    about: 'a read lease never expires while its leader knows of no other leader',
    nemesis: ['partition', 'pause', 'freeze'],
    rules: {
      mayReadByLease: ({ isHandedOver }) => !isHandedOver,
      isReadConfirmed: (arrived, confirmed, lease) =>
        (!lease.isHandedOver && Number.isFinite(lease.ageMs)) ||
        paperRules.isReadConfirmed(arrived, confirmed, lease),
    },
    unmasking: { rules: readsByLease, conditions: pinned },
  },
  'early-read': {
    about: 'a new leader answers reads before it knows which entries earlier leaders have committed',
    nemesis: ['kill', 'partition', 'transfer'],
    rules: { knowsCommit: () => true },
    unmasking: { conditions: pinned },
  },
  'read-not-applied': {
    about: 'a node answers a read before it has applied all entries up to the read index',
    nemesis: ['partition', 'delay', 'pause'],
    rules: { mayServeRead: () => true },
    serverRules: { mayShowState: () => true },
    unmasking: { conditions: pinned },
  },
  'old-read-index': {
    about: 'a follower accepts a stale read index reply, from an earlier request or another leader',
    nemesis: ['delay', 'reorder', 'partition'],
    rules: { isReadIndexFor: () => true },
    unmasking: { conditions: [...pinned, 'late messages'] },
  },
  'dirty-read': {
    about: 'a leader returns writes before they are committed',
    nemesis: ['partition', 'pause'],
    serverRules: { commandFor: recordWrite, found: readUncommitted },
    unmasking: { conditions: pinned },
  },
} satisfies MutantDefinitions;
