// Raft as a pure state machine: takes an input and the time, and returns effects. It has no promises, timers, clocks,
// sockets or files, and gets its randomness from the caller. All decisions that matter for safety are in `options.rules`;
// the rest of the code only applies them.
// candidate.ts has §5.2, §5.4.1 and thesis §9.6; follower.ts §5.3 and §7; leader.ts §5.3, §5.4 and §8;
// membership-change.ts §6; reads/ thesis §6.4. They share one node-state.ts, and
// this file dispatches to them.

import { assert } from './assert.ts';
import { Candidate } from './candidate.ts';
import { EffectsBuilder } from './effects.ts';
import { Follower, rejectStale } from './follower.ts';
import { Leader, type Transfer, transferResult } from './leader.ts';
import { defaultLimits, type Limits } from './limits.ts';
import type {
  Effects,
  Index,
  Input,
  Membership,
  Message,
  NodeId,
  Role,
  SnapshotMark,
  Term,
} from './messages.ts';
import { NodeState, type Settings } from './node-state.ts';
import { FollowerReads } from './reads/follower-reads.ts';
import { type OnDisk, recoverState } from './recovery.ts';
import { type RaftStatus, statusOf } from './status.ts';

type Received<Kind extends Message['kind']> = Extract<Message, { kind: Kind }>;

interface RaftOptions extends Omit<Settings, 'limits' | 'leaseDriftBound'>, OnDisk {
  /** Milliseconds on the same clock as for `step`. */
  readonly now: number;
  readonly limits?: Partial<Limits>;
  /** Enables lease reads. */
  readonly leaseDriftBound?: number | null;
}

export class Raft {
  readonly #node: NodeState;
  readonly #candidate: Candidate;
  readonly #follower: Follower;
  readonly #reads: FollowerReads;
  #leader: Leader | undefined;
  /** The last round that this node has started as leader. No number is used twice. */
  #lastRound = 0;
  /** A transfer started as leader, whose result is not known yet. */
  #transfer: Transfer | undefined;
  readonly #heardAt = new Map<NodeId, number>();

  constructor(options: RaftOptions) {
    const { id, rules, heartbeatMs, electionMs, random, leaseDriftBound = null, now } = options;
    assert(leaseDriftBound === null || leaseDriftBound >= 1, 'clocks differ by a factor of 1 or more', {
      leaseDriftBound,
    });
    const limits = { ...defaultLimits, ...options.limits };
    const settings = { id, rules, limits, heartbeatMs, electionMs, random, leaseDriftBound };
    this.#node = new NodeState(settings, recoverState(options, rules), now);
    this.#candidate = new Candidate(this.#node);
    this.#follower = new Follower(this.#node);
    this.#reads = new FollowerReads(this.#node);
  }

  get role(): Role {
    return this.#node.role;
  }

  get leader(): NodeId | null {
    return this.#node.leader;
  }

  /** When the next tick is due, in ms. Earlier ticks have no effect. */
  get deadline(): number {
    return this.#node.deadline;
  }

  get term(): Term {
    return this.#node.term;
  }

  /** The vote in the current term. */
  get votedFor(): NodeId | null {
    return this.#node.votedFor;
  }

  get lastIndex(): Index {
    return this.#node.log.lastIndex;
  }

  get lastTerm(): Term {
    return this.#node.log.lastTerm;
  }

  /** §6: the latest membership in the log, committed or not. */
  get membership(): Membership {
    return this.#node.membership;
  }

  /** §6: the latest membership that is certainly committed. */
  get committedMembership(): Membership {
    return this.#node.committedMembership;
  }

  /**
   * The mark for a snapshot of the state at this index (§7). Must be requested when the state is captured; `undefined` if
   * the entry is already compacted.
   */
  markOf(index: Index): SnapshotMark | undefined {
    return this.#node.markOf(index);
  }

  /**
   * `now` is in ms on a monotonic clock, and `leaseNow` on the clock for leases. The effects of a step, or of consecutive
   * steps merged by `mergeEffects`, must be carried out in order and before the effects of later steps.
   */
  step(now: number, input: Input, leaseNow = now): Effects {
    const node = this.#node;
    const { term, votedFor, commit } = node;
    node.out = new EffectsBuilder();
    node.now = now;
    if (!node.rules.mayTrustClock(leaseNow - node.leaseNow, 0, node.settings.heartbeatMs)) {
      this.#leader?.forgetLease();
    }
    node.leaseNow = leaseNow;
    this.#dispatch(input);
    this.#finishStep();
    if (node.term !== term || node.votedFor !== votedFor) {
      node.out.hardState = { term: node.term, votedFor: node.votedFor };
    }
    if (this.#leader !== undefined && node.out.append.length > 0) {
      node.out.whenPersisted = { kind: 'persisted', index: node.log.lastIndex, term: node.term };
    }
    node.checkInvariants(term, commit);
    return node.out.finish();
  }

  status(now: number): RaftStatus {
    return statusOf(this.#node, this.#leader?.followers, this.#heardAt, now);
  }

  #dispatch(input: Input): void {
    switch (input.kind) {
      case 'tick':
        if (this.#node.now >= this.#node.deadline) this.#timeOut();
        break;
      case 'receive':
        this.#receive(input.from, input.message);
        break;
      case 'propose':
      case 'change-membership':
      case 'transfer':
        if (this.#leader === undefined) this.#rejectAsFollower(input);
        else if (input.kind === 'propose') this.#leader.propose(input);
        else if (input.kind === 'transfer') this.#leader.transfer(input);
        else this.#leader.changeMembership(input);
        break;
      case 'read':
        this.#read(input);
        break;
      case 'compact':
        this.#node.compact(input.index, input.data, input.keepEntries);
        break;
      case 'persisted':
        this.#leader?.persisted(input);
        break;
    }
  }

  #receive(from: NodeId, message: Message): void {
    const node = this.#node;
    // §6: answer other nodes even if they are not members by this node's log, which may be behind.
    if (from === node.id) return;
    this.#heardAt.set(from, node.now);
    if (message.kind === 'request-vote' && !this.#mayConsider(message)) return;
    // Thesis §9.6: no node is in the term of a pre-vote yet.
    if (message.kind !== 'pre-vote' && node.rules.isNewerTerm(message.term, node.term, node.role)) {
      this.#becomeFollower(message.term, isFromLeader(message) ? from : null);
    }
    switch (message.kind) {
      case 'request-vote':
        return this.#candidate.answerVoteRequest(from, message);
      case 'pre-vote':
        return this.#candidate.answerPreVote(from, message);
      case 'vote':
        this.#candidate.countVote(from, message);
        return this.#becomeLeaderIfElected();
      case 'pre-voted':
        this.#candidate.countPreVote(from, message);
        if (node.role === 'pre-candidate' && this.#candidate.isWon) this.#candidate.startElection(false);
        return this.#becomeLeaderIfElected();
      case 'append':
      case 'install':
        return this.#follow(from, message);
      case 'appended':
      case 'refused':
      case 'installed':
        if (node.rules.mayCountAnswer(message.term, node.term)) this.#leader?.accept(from, message);
        return;
      case 'timeout-now':
        return this.#startElectionNow(from, message.term);
      case 'ask-read':
        return this.#leader?.answerReadIndex(from, message);
      case 'read-at':
        return this.#reads.take(message);
    }
  }

  #mayConsider({ transfer }: Received<'request-vote'>): boolean {
    const { rules, sinceLeaderMs, settings } = this.#node;
    return rules.mayConsiderCandidate(sinceLeaderMs, settings.electionMs, transfer === true);
  }

  #timeOut(): void {
    const node = this.#node;
    if (this.#leader !== undefined) {
      if (!this.#leader.tick()) this.#becomeFollower(node.term, null);
      return;
    }
    node.leader = null;
    this.#reads.rejectAll();
    this.#endTransfer();
    if (!node.mayCampaign) return node.resetElectionTimer();
    if (node.rules.needsPreVote()) {
      this.#candidate.startPreVote();
      if (this.#candidate.isWon) this.#candidate.startElection(false);
    } else {
      this.#candidate.startElection(false);
    }
    this.#becomeLeaderIfElected();
  }

  /** Thesis §3.10: the leader asks for this election, so there is no pre-vote. */
  #startElectionNow(from: NodeId, term: Term): void {
    const { role, leader, rules, mayCampaign } = this.#node;
    if (role !== 'follower' || !rules.mayCountAnswer(term, this.#node.term)) return;
    if (!mayCampaign || !rules.mayObeyTimeoutNow(from, leader)) return;
    this.#candidate.startElection(true);
    this.#reads.rejectAll();
    this.#becomeLeaderIfElected();
  }

  #becomeLeaderIfElected(): void {
    if (this.#node.role !== 'candidate' || !this.#candidate.isWon) return;
    this.#leader = new Leader(this.#node, this.#lastRound);
  }

  /** The vote is cleared only when the term changes. */
  #becomeFollower(term: Term, leader: NodeId | null): void {
    const node = this.#node;
    const isChange = term !== node.term || leader !== node.leader;
    if (!node.rules.keepsVote(term, node.term)) node.votedFor = null;
    if (term !== node.term && !node.rules.keepsUncommitted()) node.truncateFrom(node.commit + 1);
    node.term = term;
    node.role = 'follower';
    node.leader = leader;
    if (isChange && leader !== null) node.count('leaderChanges');
    if (isChange) this.#reads.rejectAll();
    if (this.#leader === undefined) return;
    node.resetElectionTimer();
    this.#lastRound = this.#leader.round;
    this.#transfer = this.#leader.end(leader);
    this.#leader = undefined;
  }

  #follow(from: NodeId, message: Received<'append' | 'install'>): void {
    const node = this.#node;
    if (node.rules.isStaleRequest(message.term, node.term)) {
      if (node.rules.mustAnswerStale()) rejectStale(node, from, message);
      return;
    }
    assert(node.rules.mayFollow(node.leader, from), 'a term has one leader', {
      term: node.term,
      known: node.leader,
      sender: from,
    });
    this.#becomeFollower(message.term, from);
    node.leaderHeardAt = node.now;
    node.resetElectionTimer();
    this.#reads.onLeaderMessage();
    if (message.kind === 'append') this.#follower.onAppend(from, message);
    else this.#follower.onInstall(from, message);
  }

  #read(input: Extract<Input, { kind: 'read' }>): void {
    const { rules, role, commit } = this.#node;
    if (!rules.mayTakeRead(role)) this.#reads.add(input.ticket);
    else if (this.#leader !== undefined) this.#leader.read(input);
    else this.#node.answer({ kind: 'readable', ticket: input.ticket, index: commit });
  }

  #rejectAsFollower({
    kind,
    ticket,
  }: Extract<Input, { kind: 'propose' | 'change-membership' | 'transfer' }>): void {
    const { leader } = this.#node;
    if (kind === 'propose') this.#node.count('proposalsDropped');
    const why = leader === null ? 'no-leader' : 'not-leader';
    this.#node.answer({ kind: 'rejected', ticket, leader, why });
  }

  /** Runs after every input: commits, applies, answers and sends whatever has become possible. */
  #finishStep(): void {
    const node = this.#node;
    this.#leader?.commitByCounting();
    node.applyCommitted();
    this.#reads.answerApplied();
    this.#leader?.finishStep();
    if (this.#leader?.isRemoved === true) {
      this.#leader.transferToBestVoter();
      this.#becomeFollower(node.term, null);
    }
    if (node.leader !== null && this.#leader === undefined) this.#endTransfer();
  }

  #endTransfer(): void {
    if (this.#transfer !== undefined) this.#node.answer(transferResult(this.#transfer, this.#node.leader));
    this.#transfer = undefined;
  }
}

function isFromLeader({ kind }: Message): boolean {
  return kind === 'append' || kind === 'install' || kind === 'timeout-now' || kind === 'read-at';
}
