// Bugs in elections (§5.1, §5.2, §5.4.1).

import { paperRules } from '../raft/rules.ts';
import { forgetful, withoutSelfChecks } from './faulty-parts/removed-safeguards.ts';
import type { MutantDefinitions } from './mutant.ts';

export const electionMutants = {
  'forgotten-term': {
    about: 'a node forgets its term and vote in a crash',
    nemesis: ['crash-loop', 'kill'],
    rules: { stateAfterRestart: (_saved, lastTerm) => ({ term: lastTerm, votedFor: null }) },
    unmasking: forgetful,
  },
  'votes-twice': {
    about: 'a node votes for every candidate of a term with an up-to-date log',
    nemesis: ['partition', 'pause'],
    rules: { mayGrantVote: (_votedFor, _candidate, isUpToDate) => isUpToDate },
    unmasking: withoutSelfChecks,
  },
  'vote-without-log-check': {
    about: 'a node votes for candidates that lack committed entries',
    nemesis: ['partition', 'pause'],
    rules: { isLogUpToDate: () => true },
    unmasking: withoutSelfChecks,
  },
  'late-votes': {
    about: 'a candidate counts votes of an earlier term',
    nemesis: ['delay', 'reorder'],
    rules: { mayCountVote: () => true },
    unmasking: { ...withoutSelfChecks, conditions: ['late messages'] },
  },
  'minority-quorum': {
    about: 'half of the voters, rounded down, is a quorum',
    nemesis: ['partition'],
    rules: { isQuorum: (count, members) => count >= Math.floor(members / 2) },
    unmasking: withoutSelfChecks,
  },
  'zombie-leader': {
    about: 'a leader ignores higher terms until it hears from the leader of such a term',
    nemesis: ['partition'],
    rules: {
      isNewerTerm: (messageTerm, ownTerm, role) =>
        role !== 'leader' && paperRules.isNewerTerm(messageTerm, ownTerm, role),
    },
    unmasking: {
      rules: { ...withoutSelfChecks.rules, mayKeepLeading: () => true },
      conditions: ['one-way cut'],
    },
  },
  'pre-vote-elects': {
    about: 'a candidate counts pre-votes as votes',
    nemesis: ['partition', 'pause'],
    rules: { isVote: () => true },
    unmasking: withoutSelfChecks,
  },
} satisfies MutantDefinitions;
