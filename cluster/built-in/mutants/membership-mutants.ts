// Bugs in membership changes (§6).

import { paperRules } from '../raft/rules.ts';
import { withoutSelfChecks } from './faulty-parts/removed-safeguards.ts';
import type { MutantDefinitions } from './mutant.ts';

const changes = ['membership changes'] as const;

/** A change of a single voter needs no joint membership (thesis §4.1) if the rule of the erratum is followed. */
const oneAtATime = {
  needsJoint: (from, to) => {
    const changed = [...from, ...to].filter((id) => !from.includes(id) || !to.includes(id));
    return changed.length > 1 && paperRules.needsJoint(from, to);
  },
} satisfies Partial<typeof paperRules>;

export const membershipMutants = {
  'change-too-early': {
    about: 'a leader changes the membership before it has committed an entry of its term',
    nemesis: ['partition', 'membership'],
    rules: { mayChangeMembership: () => true },
    unmasking: {
      ...withoutSelfChecks,
      rules: { ...withoutSelfChecks.rules, ...oneAtATime },
      nodes: 4,
      conditions: changes,
    },
  },
  'no-joint-membership': {
    about: 'the voters change to any other set in one step, without a joint configuration',
    nemesis: ['partition', 'membership'],
    rules: { needsJoint: () => false },
    unmasking: { ...withoutSelfChecks, nodes: 5, conditions: changes },
  },
  'new-voters-decide': {
    about: 'in a joint configuration, only the new voters decide',
    nemesis: ['partition', 'membership'],
    rules: { decidingSets: ({ voters }) => [voters] },
    unmasking: { ...withoutSelfChecks, nodes: 5, conditions: changes },
  },
  'two-changes-at-once': {
    about: 'a leader starts a membership change before the previous one is committed',
    nemesis: ['partition', 'membership'],
    rules: { isChangeDone: () => true },
    unmasking: { ...withoutSelfChecks, nodes: 5, conditions: changes },
  },
} satisfies MutantDefinitions;
