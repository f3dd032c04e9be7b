// The leader role, from election to step-down: proposals, replication, commits and reads (§5.3, §5.4, §8). Membership
// changes are in membership-change.ts.

import { assert } from './assert.ts';
import { added } from './effects.ts';
import { MembershipChange } from './membership-change.ts';
import type { Answer, Entry, Index, Input, Message, NodeId, Refusal, Ticket } from './messages.ts';
import type { NodeState } from './node-state.ts';
import { LeaderReads } from './reads/leader-reads.ts';
import type { LeaderView } from './replication/follower-progress.ts';
import { Replication } from './replication/replication.ts';
import type { FollowerStatus } from './status.ts';

type FollowerResponse = Extract<Message, { kind: 'appended' | 'refused' | 'installed' }>;
type InputOf<Kind extends Input['kind']> = Extract<Input, { kind: Kind }>;

/**
 * Thesis §3.10: the leader stops accepting proposals, brings the target up to date and asks it to start an election. If the
 * target has not taken over within an election timeout, this node remains the leader. The request is answered once the new
 * leader is known, which may be after this node has stepped down.
 */
export interface Transfer {
  readonly to: NodeId;
  readonly ticket: Ticket;
  readonly startedAt: number;
  /** Whether `timeout-now` was sent since the last heartbeat. */
  isSent: boolean;
}

export function transferResult({ to, ticket }: Transfer, leader: NodeId | null): Answer {
  return { kind: leader === to ? 'transferred' : 'transfer-failed', ticket };
}

export class Leader {
  readonly #node: NodeState;
  readonly #replication: Replication;
  readonly #reads: LeaderReads;
  readonly #change: MembershipChange;
  #transfer: Transfer | undefined;

  /** `lastRound`: the number of the last round that this node has started, in any term. */
  constructor(node: NodeState, lastRound: number) {
    this.#node = node;
    node.role = 'leader';
    node.leader = node.id;
    node.deadline = node.now + node.settings.heartbeatMs;
    node.count('leaderChanges');
    this.#replication = new Replication(node.id, lastRound, node.rules);
    this.#replication.follow(node.membership, node.log.lastIndex + 1, node.now);
    this.#reads = new LeaderReads(node, this.#replication);
    this.#change = new MembershipChange(node, this.#replication);
    if (node.rules.needsNoop()) node.append([this.#entry('')]);
    this.#startRound();
  }

  get round(): number {
    return this.#replication.round;
  }

  get followers(): Readonly<Record<NodeId, FollowerStatus>> {
    return Object.fromEntries(
      this.#replication.followers.map((id) => {
        const { mode, match, next } = this.#replication.progress(id);
        return [id, { mode, match, next }];
      }),
    );
  }

  /**
   * Sends a heartbeat. Returns false if no majority has answered for so long that the leader must step down (thesis
   * §6.2).
   */
  tick(): boolean {
    const { now, settings, rules } = this.#node;
    const lateMs = now - this.#node.deadline;
    if (!rules.mayTrustClock(0, lateMs, settings.heartbeatMs)) this.forgetLease();
    this.#node.deadline = now + settings.heartbeatMs;
    this.#replication.onHeartbeat();
    const silentMs = now - this.#replication.majorityHeardAt(now);
    if (!rules.mayKeepLeading(silentMs, settings.electionMs)) return false;
    const transfer = this.#transfer;
    if (transfer !== undefined) {
      transfer.isSent = false;
      if (rules.mustEndTransfer(now - transfer.startedAt, settings.electionMs)) {
        this.#node.answer(transferResult(transfer, this.#node.id));
        this.#transfer = undefined;
      }
    }
    this.#startRound();
    return true;
  }

  accept(from: NodeId, answer: FollowerResponse): void {
    const forgotten = this.#replication.accept(from, answer, this.#node, this.#node.now);
    if (forgotten !== undefined) this.#node.out.forgotten = added(this.#node.out.forgotten, forgotten);
  }

  /** Thesis §10.2.1: the log is persisted up to this index, unless the message is about a write of an older term. */
  persisted({ index, term }: InputOf<'persisted'>): void {
    if (this.#node.rules.mayTrustDisk(term, this.#node.term)) this.#replication.persisted(index);
  }

  propose({ ticket, data }: InputOf<'propose'>): void {
    const refusal = this.#refusalOf(data);
    if (refusal === undefined) this.#node.proposals.push({ ticket, index: this.#append(data) });
    else this.#reject(ticket, refusal);
  }

  read({ ticket, consistency }: InputOf<'read'>): void {
    const refusal = this.#reads.take({ kind: 'ticket', ticket }, consistency === 'lease');
    if (refusal !== undefined) this.#reject(ticket, refusal);
  }

  /** Thesis §6.4: a follower requests a read index. It asks again if the answer is lost. */
  answerReadIndex(from: NodeId, { term, id }: Extract<Message, { kind: 'ask-read' }>): void {
    if (!this.#node.rules.mayCountAnswer(term, this.#node.term)) return;
    this.#reads.take({ kind: 'follower', from, id }, false);
  }

  changeMembership(input: InputOf<'change-membership'>): void {
    const refusal = this.#transfer === undefined ? this.#change.request(input) : 'transferring';
    if (refusal !== undefined) this.#reject(input.ticket, refusal);
  }

  transfer({ ticket, to = this.#replication.furthestVoter }: InputOf<'transfer'>): void {
    const { membership, id, now } = this.#node;
    if (to === undefined || to === id || !membership.voters.includes(to))
      this.#reject(ticket, 'unknown-node');
    else if (this.#transfer !== undefined) this.#reject(ticket, 'transferring');
    else this.#transfer = { to, ticket, startedAt: now, isSent: false };
  }

  forgetLease(): void {
    this.#reads.forgetLease();
  }

  /** Advances the commit index by counting replicas (§5.4.2). */
  commitByCounting(): void {
    const node = this.#node;
    if (node.log.lastIndex <= node.commit) return;
    const replicated = this.#replication.replicated(node.log.lastIndex);
    if (replicated <= node.commit) return;
    if (node.rules.mayCommitByCounting(node.log.termAt(replicated), node.term)) node.commit = replicated;
  }

  /** Runs after every input: answers what can be answered and sends what is new. */
  finishStep(): void {
    this.#answerCommitted();
    this.#change.leaveJoint();
    this.#reads.answer();
    if (this.#reads.needsRound) {
      this.#startRound(this.#replication.followersWithin(this.#node.settings.limits));
      this.#reads.answer();
    }
    const view = this.#view();
    for (const follower of this.#replication.followers) {
      while (this.#replication.progress(follower).hasMessageToSend(view)) this.#sendNext(follower, view);
    }
    this.#continueTransfer();
  }

  /**
   * §6: whether this leader has committed a membership without itself. The most up-to-date voter is then asked to take
   * over.
   */
  get isRemoved(): boolean {
    const { id, rules, membership, memberships, commit } = this.#node;
    return rules.mustStepDown(id, membership, memberships.changedAt, commit);
  }

  transferToBestVoter(): void {
    const successor = this.#replication.furthestVoter;
    if (successor !== undefined) this.#node.send(successor, { kind: 'timeout-now', term: this.#node.term });
  }

  /** Ends the leadership. Returns a pending transfer, whose result is not known yet. */
  end(leader: NodeId | null): Transfer | undefined {
    const { rules, proposals } = this.#node;
    const abandoned = rules.mustAbandon() ? proposals.splice(0).map(({ ticket }) => ticket) : [];
    if (this.#change.ticket !== undefined) abandoned.push(this.#change.ticket);
    for (const ticket of abandoned) {
      this.#node.answer(
        rules.mayStillCommit()
          ? { kind: 'abandoned', ticket }
          : { kind: 'rejected', ticket, leader, why: 'not-leader' },
      );
    }
    this.#reads.rejectAll(leader);
    return this.#transfer;
  }

  /** Answers the committed proposals in log order. */
  #answerCommitted(): void {
    const { proposals, commit, rules } = this.#node;
    if (proposals.length === 0) return;
    const firstHeld = proposals.findIndex(({ index }) => !rules.mayAcknowledge(index, commit));
    const committed = proposals.splice(0, firstHeld === -1 ? proposals.length : firstHeld);
    for (const { ticket, index } of committed) this.#node.answer({ kind: 'committed', ticket, index });
  }

  #refusalOf(data: string): Refusal | undefined {
    const { rules, log, commit, settings } = this.#node;
    if (!rules.mayTakeProposal(this.#transfer !== undefined)) return 'transferring';
    const waiting = log.lengthBetween(commit, log.lastIndex);
    const isFull = waiting > 0 && waiting + data.length > settings.limits.uncommittedLength;
    return isFull ? 'overloaded' : undefined;
  }

  #reject(ticket: Ticket, refusal: Refusal): void {
    if (refusal === 'overloaded' || refusal === 'transferring') this.#node.count('proposalsDropped');
    this.#node.answer({ kind: 'rejected', ticket, leader: this.#node.leader, why: refusal });
  }

  #continueTransfer(): void {
    const { log, term, rules } = this.#node;
    const transfer = this.#transfer;
    if (transfer === undefined || transfer.isSent) return;
    const { match } = this.#replication.progress(transfer.to);
    if (!rules.mayTransferTo(match, log.lastIndex)) return;
    transfer.isSent = true;
    this.#reads.endLeases();
    this.#node.send(transfer.to, { kind: 'timeout-now', term });
  }

  #startRound(followers = this.#replication.followers): void {
    this.#replication.startRound();
    this.#node.count('rounds');
    this.#reads.roundStarted();
    const view = this.#view();
    for (const follower of followers) this.#sendNext(follower, view);
  }

  #sendNext(follower: NodeId, view: LeaderView): void {
    const message = this.#replication.progress(follower).nextMessage(view);
    if (message.kind === 'install' && message.done) this.#node.count('snapshotsSent');
    this.#node.send(follower, message, 'none');
  }

  #view(): LeaderView {
    const { log, snapshot, term, commit, settings } = this.#node;
    return { log, snapshot, term, commit, round: this.#replication.round, limits: settings.limits };
  }

  #append(data: string): Index {
    assert(data !== '', 'an empty entry is a no-op and not for clients', { term: this.#node.term });
    const entry = this.#entry(data);
    this.#node.append([entry]);
    return entry.index;
  }

  #entry(data: string): Entry {
    return { index: this.#node.log.lastIndex + 1, term: this.#node.term, data };
  }
}
