// Who belongs to the cluster, and how a leader changes that (§6, and chapter 4 of Ongaro's dissertation).

import type { Random } from '../../../../core/random.ts';

export interface Members {
  readonly voters: readonly string[];
  readonly learners: readonly string[];
  /** In joint consensus, a decision also needs a majority of these. */
  readonly oldVoters?: readonly string[];
}

export const memberHabitNames = [
  // The `membership` fault: nodes are removed and added on request, and a history records that.
  'changes-on-request',
  // Consul's autopilot, dqlite: the store adds, promotes, demotes and removes nodes by itself.
  'changes-itself',
  // etcd, openraft, braft. Without it, an entry adds or removes one voter.
  'joint-consensus',
  // openraft, etcd's explicit transitions: the joint configuration lasts until somebody ends it.
  'leaves-joint-later',
  // etcd: a configuration takes effect when it is applied, instead of when it is appended.
  'changes-when-applied',
  // Consul, Nomad: a request adds a node as a learner.
  'joins-as-learner',
  // The first leader writes the members into the empty log.
  'founding-entry',
  // braft, NuRaft, Ratis: every leader begins its term by writing the members again.
  'restates-members',
  // An even number of voters, at which a single removal lowers the majority.
  'four-nodes',
  // Stores with their own Raft: once the members have changed, a candidate asks every node, and counts only voters.
  'asks-everyone',
  // etcd, hashicorp: the requests are known to go only to voters.
  'declares-voters',
] as const;

export type MemberHabit = (typeof memberHabitNames)[number];

export function drawMemberHabits(random: Random): MemberHabit[] {
  return memberHabitNames.filter((habit) => random.next() < (habit === 'four-nodes' ? 0.2 : 0.5));
}

export function votersOf({ voters, oldVoters = [] }: Members): readonly string[] {
  return [...new Set([...voters, ...oldVoters])];
}

export function isMember(members: Members, name: string): boolean {
  return votersOf(members).includes(name) || members.learners.includes(name);
}

export function isMajority(
  { voters, oldVoters = voters }: Members,
  agrees: (name: string) => boolean,
): boolean {
  return [voters, oldVoters].every((group) => group.filter(agrees).length * 2 > group.length);
}

export type Role = 'voter' | 'learner' | 'none';

export function withRole({ voters, learners }: Members, name: string, role: Role): Members {
  const without = (group: readonly string[]): string[] => group.filter((each) => each !== name);
  return {
    voters: without(voters).concat(role === 'voter' ? name : []),
    learners: without(learners).concat(role === 'learner' ? name : []),
  };
}
