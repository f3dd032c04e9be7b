// Computes the membership that a requested change would produce. Raft decides whether it is allowed (§6).

import type { Index, Membership, NodeId } from '../raft/messages.ts';
import { membershipEntryOf } from './peers/known-peers.ts';
import type { MembershipChange } from './request.ts';

type TargetMembership = Omit<Membership, 'outgoing'>;
type Refused = 'unknown-node' | 'joined-anew';

/**
 * Returns `unknown-node` if the change names a node that is not a member, and `joined-anew` if it means an earlier node
 * with the same name.
 * `applied` is the leader's applied index, at which `membership` is in effect. Later entries have higher indices, so
 * applied + 1 is unique as the number of a new join.
 */
export function requestedMembership(
  membership: Membership,
  change: MembershipChange,
  applied: Index,
): TargetMembership | Refused {
  const { voters, learners, addresses, joins } = membership;
  switch (change.op) {
    case 'add-node': {
      const { node, address } = change;
      if (voters.includes(node) || learners.includes(node)) {
        return { ...withMembers(membership, voters, learners), addresses: { ...addresses, [node]: address } };
      }
      return {
        voters,
        learners: [...learners, node],
        addresses: { ...addresses, [node]: address },
        joins: { ...joins, [node]: applied + 1 },
      };
    }
    case 'promote-node': {
      const { node } = change;
      if (voters.includes(node)) return withMembers(membership, voters, learners);
      if (!learners.includes(node)) return 'unknown-node';
      return withMembers(membership, [...voters, node], without(learners, [node]));
    }
    case 'remove-node': {
      const { node, joined } = change;
      if (!voters.includes(node) && !learners.includes(node)) return 'unknown-node';
      if (joined !== undefined && joined !== membershipEntryOf(node, membership).join) return 'joined-anew';
      return withMembers(membership, without(voters, [node]), without(learners, [node]));
    }
    case 'set-voters':
      if (change.voters.some((node) => !voters.includes(node) && !learners.includes(node))) {
        return 'unknown-node';
      }
      return withMembers(membership, change.voters, without(learners, change.voters));
    default:
      return change satisfies never;
  }
}

function without(nodes: readonly NodeId[], others: readonly NodeId[]): readonly NodeId[] {
  return nodes.filter((node) => !others.includes(node));
}

/** A membership of these nodes, with their known addresses and join numbers. */
function withMembers(
  { addresses, joins }: Membership,
  voters: readonly NodeId[],
  learners: readonly NodeId[],
): TargetMembership {
  const kept = new Set([...voters, ...learners]);
  const onlyKept = <T>(known: Readonly<Record<NodeId, T>>): Readonly<Record<NodeId, T>> =>
    Object.fromEntries(Object.entries(known).filter(([node]) => kept.has(node)));
  return { voters, learners, addresses: onlyKept(addresses), ...(joins && { joins: onlyKept(joins) }) };
}
