// Membership changes at the leader (§6): one at a time, learners first. A change of voters goes through a joint
// membership, which the leader leaves once it is committed, even if an earlier leader started it.

import { isWellFormed } from './membership.ts';
import type { Index, Input, Membership, NodeId, Refusal, Ticket } from './messages.ts';
import type { NodeState } from './node-state.ts';
import type { Replication } from './replication/replication.ts';

type Request = Extract<Input, { kind: 'change-membership' }>;

export class MembershipChange {
  readonly #node: NodeState;
  readonly #replication: Replication;
  /** The request that started the current joint membership. */
  ticket: Ticket | undefined;

  constructor(node: NodeState, replication: Replication) {
    this.#node = node;
    this.#replication = replication;
  }

  /** Starts the change, or returns the reason for refusing it. */
  request(request: Request): Refusal | undefined {
    const refusal = this.#refusalOf(request);
    if (refusal !== undefined) return refusal;
    const { ticket, voters, learners, addresses, joins } = request;
    const { membership, rules } = this.#node;
    const target = { voters, learners, addresses, ...(joins && { joins }) };
    if (rules.needsJoint(membership.voters, voters)) {
      this.#append({
        ...target,
        outgoing: membership.voters,
        addresses: { ...membership.addresses, ...addresses },
        ...(membership.joins && { joins: { ...membership.joins, ...joins } }),
      });
      this.ticket = ticket;
    } else {
      this.#node.proposals.push({ ticket, index: this.#append(target) });
    }
    return undefined;
  }

  /** Leaves a joint membership once it is committed. */
  leaveJoint(): void {
    const { membership, memberships, commit, rules } = this.#node;
    if (membership.outgoing === undefined || !rules.mayLeaveJoint(memberships.changedAt, commit)) return;
    const { outgoing: _, ...target } = membership;
    const index = this.#append(target);
    if (this.ticket !== undefined) this.#node.proposals.push({ ticket: this.ticket, index });
    this.ticket = undefined;
  }

  #refusalOf({ voters, learners, asOf }: Request): Refusal | undefined {
    const { rules, memberships, membership, log, commit, term } = this.#node;
    if (!isWellFormed(voters, learners)) return 'bad-membership';
    if (!rules.mayChangeMembership(log.termAt(commit), term)) return 'too-early';
    // The last change may have been committed in the same batch. This request was computed without it and would undo it.
    const known = Math.min(commit, asOf);
    if (!rules.isChangeDone(membership, memberships.changedAt, known)) return 'change-pending';
    const isReady = (id: NodeId) => membership.voters.includes(id) || this.#hasCaughtUp(id);
    return voters.every(isReady) ? undefined : 'not-caught-up';
  }

  /** A voter that lags far behind could delay commits. */
  #hasCaughtUp(id: NodeId): boolean {
    const { membership, log, settings } = this.#node;
    if (!membership.learners.includes(id)) return false;
    const { match } = this.#replication.progress(id);
    return match > 0 && log.lastIndex - match <= settings.limits.learnerLag;
  }

  /** The membership takes effect as soon as it is in the log. */
  #append(membership: Membership): Index {
    const node = this.#node;
    const index = node.log.lastIndex + 1;
    node.append([{ index, term: node.term, data: '', membership }]);
    this.#replication.follow(membership, index, node.now);
    return index;
  }
}
