// Linearizable reads on the leader that bypass the log (§8, thesis §6.4), for both clients and followers. A read records
// the commit index on arrival, and is answered once a later round of messages confirms that this node is still the leader.
// Only lease reads depend on clocks.

import type { Index, NodeId, Refusal, Ticket } from '../messages.ts';
import type { NodeState } from '../node-state.ts';
import type { Replication } from '../replication/replication.ts';
import type { Lease } from '../rules.ts';

/** A client of this node, or a follower. */
export type Reader =
  | { readonly kind: 'ticket'; readonly ticket: Ticket }
  | { readonly kind: 'follower'; readonly from: NodeId; readonly id: number };

interface PendingRead {
  readonly reader: Reader;
  readonly roundAtArrival: number;
  /** `undefined` while the leader does not know what is committed. */
  index: Index | undefined;
}

export class LeaderReads {
  readonly #node: NodeState;
  readonly #replication: Replication;
  /** In order of arrival, so confirmed ones are always first. */
  #pending: PendingRead[] = [];
  /** When the rounds started, from the latest confirmed one on. */
  #roundStarts: { readonly round: number; readonly at: number }[] = [];
  /** Another node has been asked to start an election, which it may do at any time in this term. */
  #isHandedOver = false;

  constructor(node: NodeState, replication: Replication) {
    this.#node = node;
    this.#replication = replication;
  }

  /** Answers the read by lease, keeps it until it is confirmed, or returns the reason for refusing it. */
  take(reader: Reader, byLease: boolean): Refusal | undefined {
    const { rules, commit, settings } = this.#node;
    if (byLease && this.#knowsCommit && rules.mayReadByLease(this.#lease())) {
      this.#answer(reader, commit);
    } else if (this.#pending.length >= settings.limits.pendingReads) {
      return 'overloaded';
    } else {
      this.#pending.push({ reader, roundAtArrival: this.#replication.round, index: undefined });
    }
    return undefined;
  }

  answer(): void {
    const pending = this.#pending;
    if (pending.length === 0 || !this.#knowsCommit) return;
    const { commit } = this.#node;
    for (let i = pending.length - 1; pending[i]?.index === undefined && i >= 0; i--) {
      (pending[i] as PendingRead).index = commit;
    }
    const lease = this.#lease();
    const firstHeld = pending.findIndex((read) => !this.#isConfirmed(read, lease));
    const confirmed = pending.splice(0, firstHeld === -1 ? pending.length : firstHeld);
    for (const { reader, index = commit } of confirmed) this.#answer(reader, index);
  }

  /** One round at a time: reads that arrive during a round share the next one. */
  get needsRound(): boolean {
    const latest = this.#pending.at(-1);
    if (latest === undefined || this.#replication.confirmedRound !== this.#replication.round) return false;
    return !this.#isConfirmed(latest, this.#lease());
  }

  roundStarted(): void {
    this.#roundStarts.push({ round: this.#replication.round, at: this.#node.leaseNow });
    this.#confirmedSince();
  }

  /** The lease clock jumped, so no lease from before is valid. */
  forgetLease(): void {
    this.#roundStarts = [];
  }

  endLeases(): void {
    this.#isHandedOver = true;
  }

  /** Reads have no effect, so the refusal is definite. Followers notice the change of leader by themselves. */
  rejectAll(leader: NodeId | null): void {
    const why = leader === null ? 'no-leader' : 'not-leader';
    for (const { reader } of this.#pending.splice(0)) {
      if (reader.kind === 'ticket')
        this.#node.answer({ kind: 'rejected', ticket: reader.ticket, leader, why });
    }
  }

  #answer(reader: Reader, index: Index): void {
    if (reader.kind === 'ticket') {
      this.#node.answer({ kind: 'readable', ticket: reader.ticket, index });
    } else {
      const { term } = this.#node;
      this.#node.send(reader.from, { kind: 'read-at', term, id: reader.id, index }, 'none');
    }
  }

  get #knowsCommit(): boolean {
    const { rules, log, commit, term } = this.#node;
    return rules.knowsCommit(log.termAt(commit), term);
  }

  #isConfirmed({ roundAtArrival }: PendingRead, lease: Lease): boolean {
    return this.#node.rules.isReadConfirmed(roundAtArrival, this.#replication.confirmedRound, lease);
  }

  #lease(): Lease {
    const { leaseNow, settings } = this.#node;
    return {
      ageMs: leaseNow - this.#confirmedSince(),
      electionMs: settings.electionMs,
      driftBound: settings.leaseDriftBound,
      isHandedOver: this.#isHandedOver,
    };
  }

  /** When the latest confirmed round started (thesis §6.4.1): a majority's answers to it were given after that. */
  #confirmedSince(): number {
    const { confirmedRound } = this.#replication;
    const starts = this.#roundStarts;
    while ((starts[1]?.round ?? Number.POSITIVE_INFINITY) <= confirmedRound) starts.shift();
    const [first] = starts;
    return first !== undefined && first.round <= confirmedRound ? first.at : Number.NEGATIVE_INFINITY;
  }
}
