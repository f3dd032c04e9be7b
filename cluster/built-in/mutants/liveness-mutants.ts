// Liveness bugs: no answer is wrong, but the cluster may stop answering.

import type { MutantDefinitions } from './mutant.ts';

export const livenessMutants = {
  'no-noop': {
    about: 'a new leader appends no no-op entry, so reads wait until the next write',
    nemesis: ['kill', 'partition'],
    rules: { needsNoop: () => false },
    unmasking: { conditions: ['pinned readers'] },
  },
  'learner-keeps-vote': {
    about: 'a node that does not know yet that it became a voter refuses to vote',
    nemesis: ['membership', 'partition', 'kill'],
    rules: { mayVote: (id, { voters, outgoing = [] }) => voters.includes(id) || outgoing.includes(id) },
    unmasking: { conditions: ['membership changes'] },
  },
  'no-check-quorum': {
    about: 'a leader that receives no messages does not step down, and prevents elections',
    nemesis: ['partition'],
    rules: { mayKeepLeading: () => true },
    unmasking: { conditions: ['one-way cut'] },
  },
  'transfer-without-end': {
    about: 'a leadership transfer to a node that does not answer blocks all writes forever',
    nemesis: ['transfer', 'kill'],
    rules: { mustEndTransfer: () => false },
    unmasking: { conditions: ['transfers'] },
  },
  'never-probes-again': {
    about: 'a leader keeps streaming entries after one that was lost',
    nemesis: ['partition', 'reset', 'kill'],
    rules: { mustProbeAgain: () => false },
  },
  'vote-for-ever': {
    about: 'a node that has voted once never votes for another candidate, even in later terms',
    nemesis: ['kill', 'partition'],
    rules: { keepsVote: () => true },
  },
  'never-asks-again': {
    about: 'a follower never repeats a lost read index request, and all later reads wait for it',
    nemesis: ['loss', 'partition'],
    rules: { mustAskAgain: () => false },
    unmasking: { conditions: ['pinned readers'] },
  },
} satisfies MutantDefinitions;
