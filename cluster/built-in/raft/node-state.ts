// The state of one node (figure 2) and the few operations that change it. Shared by candidate.ts, follower.ts and
// leader.ts.

import { assert } from './assert.ts';
import { added, EffectsBuilder } from './effects.ts';
import type { Limits } from './limits.ts';
import type { Log } from './log.ts';
import { type Memberships, membersOf } from './membership.ts';
import type {
  Answer,
  Entry,
  Envelope,
  HardState,
  Index,
  Membership,
  Message,
  NodeId,
  Role,
  Snapshot,
  SnapshotMark,
  Term,
  Ticket,
} from './messages.ts';
import type { Rules } from './rules.ts';
import { type Counts, noCounts } from './status.ts';

/** Constant for the life of the node. */
export interface Settings {
  readonly id: NodeId;
  readonly rules: Rules;
  readonly limits: Limits;
  readonly heartbeatMs: number;
  /** The election timeout is random, from electionMs to below twice that. */
  readonly electionMs: number;
  /** Returns a number in [0, 1), like Math.random. */
  readonly random: () => number;
  /**
   * For lease reads: the maximum factor, at least 1, by which one node's clock may run faster than another's. `null`
   * disables lease reads.
   */
  readonly leaseDriftBound: number | null;
}

export interface Recovered {
  readonly hardState: HardState;
  readonly snapshot: Snapshot | null;
  readonly log: Log;
  readonly memberships: Memberships;
}

export class NodeState {
  readonly settings: Settings;
  readonly id: NodeId;
  readonly rules: Rules;

  // Persistent state (figure 2): on disk before any message of the step that changes it, except for a leader's requests.
  term: Term;
  votedFor: NodeId | null;
  readonly log: Log;
  snapshot: Snapshot | null;
  readonly memberships: Memberships;

  // Volatile state. Between steps, applied = commit.
  role: Role = 'follower';
  leader: NodeId | null = null;
  commit: Index;
  applied: Index;
  /**
   * This leader's unanswered proposals. The list is cleared when leadership ends, so each index still refers to the
   * proposed entry.
   */
  readonly proposals: { readonly ticket: Ticket; readonly index: Index }[] = [];
  /** When the next tick is due. */
  deadline: number;
  /**
   * When this node last heard from the leader. Initially its start time, because it may have supported a leader's lease
   * just before a crash.
   */
  leaderHeardAt: number;

  /** The time of the current step; `leaseNow` is the lease clock. */
  now: number;
  leaseNow = Number.NEGATIVE_INFINITY;
  out = new EffectsBuilder();
  readonly counts = { ...noCounts };

  constructor(settings: Settings, { hardState, snapshot, log, memberships }: Recovered, now: number) {
    this.settings = settings;
    this.id = settings.id;
    this.rules = settings.rules;
    this.term = hardState.term;
    this.votedFor = hardState.votedFor;
    this.log = log;
    this.snapshot = snapshot;
    this.memberships = memberships;
    // The entries that a snapshot covers are committed and applied: the caller has restored the state from it.
    const covered = snapshot?.index ?? 0;
    this.commit = settings.rules.committedAtRestart(covered, log.lastIndex);
    this.applied = settings.rules.appliedAtRestart(covered, log.base.index, log.lastIndex);
    this.now = now;
    this.leaderHeardAt = settings.rules.boundSince(now);
    this.deadline = 0;
    this.resetElectionTimer();
  }

  get membership(): Membership {
    return this.memberships.current;
  }

  get committedMembership(): Membership {
    return this.memberships.committedBy(this.commit);
  }

  get peers(): readonly NodeId[] {
    return membersOf(this.membership).filter((id) => id !== this.id);
  }

  get mayCampaign(): boolean {
    return this.rules.mayCampaign(this.id, this.membership, this.committedMembership);
  }

  /** Time since this node last heard from a leader. */
  get sinceLeaderMs(): number {
    return this.role === 'leader' ? 0 : this.now - this.leaderHeardAt;
  }

  /** Draws a new election timeout. */
  resetElectionTimer(): void {
    const { electionMs, random } = this.settings;
    this.deadline = this.now + this.rules.electionTimeoutMs(electionMs, random());
  }

  count(what: keyof Counts, by = 1): void {
    this.counts[what] += by;
  }

  send(to: NodeId, message: Message, barrier: Envelope['barrier'] = 'persisted'): void {
    this.out.send = added(this.out.send, { from: this.id, to, message, barrier });
  }

  answer(...answers: readonly Answer[]): void {
    for (const each of answers) this.out.answers = added(this.out.answers, each);
  }

  append(entries: readonly Entry[]): void {
    this.log.append(entries);
    this.memberships.append(entries);
    for (const entry of entries) this.out.append = added(this.out.append, entry);
  }

  truncateFrom(index: Index): void {
    this.log.truncateFrom(index);
    if (this.rules.truncatesMembership()) this.memberships.truncateFrom(index);
    this.out.truncateFrom = index;
  }

  /** §5.3. After a restart this can be the whole log. */
  applyCommitted(): void {
    if (this.applied === this.commit) return;
    this.out.apply = this.log.slice(this.applied + 1, this.commit);
    this.applied = this.commit;
  }

  /** §7: replaces the state by a snapshot from the leader. */
  install(snapshot: Snapshot): void {
    this.log.restart(snapshot);
    if (this.rules.adoptsSnapshotMembership()) this.memberships.restart(snapshot);
    this.snapshot = snapshot;
    this.commit = snapshot.index;
    this.applied = snapshot.index;
    this.out.snapshot = snapshot;
    this.out.restore = snapshot;
    this.count('snapshotsInstalled');
  }

  /** §7: replaces the entries before the state machine's own snapshot, except for `keepEntries`. */
  compact(index: Index, data: string, keepEntries = this.settings.limits.keepEntries): void {
    const { applied, log } = this;
    assert(index <= applied, 'a snapshot covers what was applied', { index, applied });
    if (index <= (this.snapshot?.index ?? 0)) return;
    const mark = this.markOf(index);
    assert(mark !== undefined, 'a snapshot covers entries that are there', { index, base: log.base.index });
    this.snapshot = { ...mark, data };
    const base = index - keepEntries;
    if (base <= log.base.index) return;
    log.compactTo(base);
    this.memberships.compactTo(index);
    this.out.compactTo = base;
  }

  markOf(index: Index): SnapshotMark | undefined {
    const term = this.log.termAt(index);
    if (term === undefined) return undefined;
    const { first, current } = this.memberships;
    const membership = this.rules.snapshotMembership(this.memberships.asOf(index), first, current);
    return { index, term, membership };
  }

  /** Runs after every step. A violated invariant stops the node. */
  checkInvariants(termBefore: Term, commitBefore: Index): void {
    const { term, commit, applied, log, rules } = this;
    assert(term >= termBefore, 'the term never decreases', { term, before: termBefore });
    assert(applied <= commit, 'only what is committed is applied', { applied, commit });
    // With the paper's rules: the commit index never decreases and is at most lastIndex. Mutants that may truncate
    // committed entries are allowed to continue.
    const facts = { commit, before: commitBefore, lastIndex: log.lastIndex };
    assert(rules.mayTruncate(commit + 1, commitBefore), 'the commit index never decreases', facts);
    assert(rules.mayTruncate(log.lastIndex + 1, commit), 'the log reaches as far as the commit', facts);
  }
}
