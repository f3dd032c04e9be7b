// Every safety-critical decision in Raft, as small pure functions in the order of Figure 2 in the paper. The rest of this
// directory calls these rules, so a mutant can inject a bug by replacing one. § refers to the paper, and "thesis §" to
// Ongaro's dissertation, "Consensus: bridging theory and practice".

import type { HardState, Index, Membership, NodeId, Role, Term } from './messages.ts';
import type { ProgressMode } from './replication/follower-progress.ts';

/** The end of a log, which is all that elections compare. */
export interface LogEnd {
  readonly lastIndex: Index;
  readonly lastTerm: Term;
}

/** The parts of the log that votes depend on. */
interface VotersLog extends LogEnd {
  /** The last compacted entry. */
  readonly base: { readonly index: Index };
  readonly termAt: (index: Index) => Term | undefined;
}

/** What a leader knows about the last time that it was certainly the leader. */
export interface Lease {
  /**
   * Time on the lease clock since the start of the latest round that a quorum has answered; Infinity if there is none.
   */
  readonly ageMs: number;
  /** The shortest election timeout. */
  readonly electionMs: number;
  /**
   * The maximum factor, at least 1, by which one node's clock may run faster than another's. `null` disables lease reads.
   */
  readonly driftBound: number | null;
  /** Another node has been asked to start an election in this term. */
  readonly isHandedOver: boolean;
}

/** A refused append, and the leader's current view of the follower. */
interface RefusedAppend {
  readonly prevIndex: Index;
  readonly mode: ProgressMode;
  /** The logs are equal up to this index. */
  readonly match: Index;
  /** The next index to send. */
  readonly next: Index;
}

/** A refusal, and what the leader knew when it sent the refused append. */
export interface RefusalEvidence {
  /** The round of the append. */
  readonly round: number;
  readonly prevIndex: Index;
  /** The end of the follower's log; `undefined` if it has a different entry at prevIndex. */
  readonly lastIndex: Index | undefined;
  /** What the follower has acknowledged in this term. */
  readonly match: Index;
  /** The latest round that had started when the leader learned `match`. */
  readonly matchRound: number;
}

/** A node never reuses an id. */
interface ReadIndexRequest {
  readonly term: Term;
  readonly id: number;
}

/** A leader has at most one snapshot for an index. */
interface SnapshotName {
  readonly term: Term;
  readonly index: Index;
}

export const paperRules = {
  /** Figure 2, persistent state: a crash changes neither term nor vote. */
  stateAfterRestart: (saved: HardState, _lastTerm: Term): HardState => saved,
  /** §5.1: a node that sees a higher term adopts it and becomes a follower, whatever its role. */
  isNewerTerm: (messageTerm: Term, ownTerm: Term, _role: Role): boolean => messageTerm > ownTerm,
  /**
   * §5.3: a new term removes nothing from the log. Uncommitted entries only go when the leader sends conflicting ones.
   */
  keepsUncommitted: (): boolean => true,
  /** §5.1: requests of an older term are refused. */
  isStaleRequest: (messageTerm: Term, ownTerm: Term): boolean => messageTerm < ownTerm,
  /** §5.1: the answer to a request of an older term contains the current term, which the sender might not learn otherwise. */
  mustAnswerStale: (): boolean => true,
  /** §5.1: answers to requests of another term are ignored. */
  mayCountAnswer: (messageTerm: Term, ownTerm: Term): boolean => messageTerm === ownTerm,

  /** §5.2: random each time, so that split votes are rare and do not repeat. `random` is from 0 to below 1. */
  electionTimeoutMs: (electionMs: number, random: number): number => electionMs * (1 + random),
  /** §5.2: a node that grants its vote restarts its election timeout. */
  mustWaitAfterVote: (): boolean => true,
  /**
   * §5.2: an election starts a new term. `wasCandidate`: this node was a candidate in its term before a crash and may have
   * led it. Its entries of that term may be lost here and still exist on other nodes.
   */
  electionTerm: (term: Term, _wasCandidate: boolean): Term => term + 1,
  /** §5.2: a candidate votes for itself, and thus for no other node. */
  voteOfCandidate: (id: NodeId): NodeId | null => id,
  /** §5.2: a vote is cleared only when the term changes. */
  keepsVote: (term: Term, ownTerm: Term): boolean => term === ownTerm,
  /** §5.2: only votes of the current term count. */
  mayCountVote: (voteTerm: Term, ownTerm: Term): boolean => voteTerm === ownTerm,
  /** §5.2: a majority of all members, including those that are down. */
  isQuorum: (count: number, members: number): boolean => count > members / 2,
  /**
   * §6: whether a node considers requests for votes, this long after it heard from a leader or was started (0 for the
   * leader itself). Ignored requests do not change its term either. Thesis §3.10: requests of a leadership transfer are
   * always considered.
   */
  mayConsiderCandidate: (sinceLeaderMs: number, electionMs: number, isTransfer: boolean): boolean =>
    isTransfer || sinceLeaderMs >= electionMs,
  /**
   * Thesis §4.2.3, §6.4.1: a restarted node has forgotten whether it supported a leader's lease, so it ignores candidates
   * for as long as such a lease could last.
   */
  boundSince: (startedAt: number): number => startedAt,
  /** Thesis §4.2.2: every node that is asked votes. It may be a voter without knowing it yet. */
  mayVote: (_id: NodeId, _latest: Membership): boolean => true,
  /** §5.2: one vote per term, first come, first served. §5.4.1: only for a candidate whose log is up to date. */
  mayGrantVote: (votedFor: NodeId | null, candidate: NodeId, isUpToDate: boolean): boolean =>
    (votedFor === null || votedFor === candidate) && isUpToDate,
  /** §5.2, election safety as seen by one node: at most one leader per term. A violation is fatal. */
  mayFollow: (knownLeader: NodeId | null, sender: NodeId): boolean =>
    knownLeader === null || knownLeader === sender,

  /**
   * Thesis §9.6: a node asks whether it would win before it starts an election, so that it does not disrupt the cluster.
   */
  needsPreVote: (): boolean => true,
  /**
   * Thesis §9.6: pre-vote requests of older terms are answered too, because the sender learns of the later term only this
   * way.
   */
  mustAnswerPreVote: (_requestedTerm: Term, _ownTerm: Term): boolean => true,
  /** Thesis §9.6: whether this node would grant its vote. The answer is not binding. */
  mayGrantPreVote: (requestedTerm: Term, ownTerm: Term, isUpToDate: boolean): boolean =>
    requestedTerm > ownTerm && isUpToDate,
  /** Thesis §9.6: only answers to the current pre-vote count. */
  mayCountPreVote: (requestedTerm: Term, ownTerm: Term): boolean => requestedTerm === ownTerm + 1,
  /** Thesis §9.6: a granted pre-vote is not a vote. */
  isVote: (kind: 'vote' | 'pre-voted'): boolean => kind === 'vote',
  /** Thesis §6.2: a leader steps down if no majority has answered for an election timeout. */
  mayKeepLeading: (sinceMajorityMs: number, electionMs: number): boolean => sinceMajorityMs < electionMs,
  /** Thesis §3.10: a node obeys `timeout-now` from its current leader only. */
  mayObeyTimeoutNow: (sender: NodeId, knownLeader: NodeId | null): boolean => sender === knownLeader,
  /** Thesis §3.10: the target of a transfer must have the leader's whole log. */
  mayTransferTo: (match: Index, lastIndex: Index): boolean => match === lastIndex,
  /** Thesis §3.10: no proposals are accepted during a transfer. */
  mayTakeProposal: (isTransferring: boolean): boolean => !isTransferring,
  /** Thesis §3.10: the leader continues if the target does not take over within an election timeout. */
  mustEndTransfer: (elapsedMs: number, electionMs: number): boolean => elapsedMs >= electionMs,

  /** §5.3: an append fits only if the logs agree at prevIndex. `undefined`: the log ends before prevIndex. */
  fitsLog: (termAtPrevIndex: Term | undefined, prevTerm: Term): boolean => termAtPrevIndex === prevTerm,
  /** §5.3: the same index with another term. An identical entry or none is not a conflict. */
  conflicts: (termFound: Term | undefined, termSent: Term): boolean =>
    termFound !== undefined && termFound !== termSent,
  /** §5.3, §5.4.3: committed entries are never removed. A violation is fatal. */
  mayTruncate: (from: Index, commit: Index): boolean => from > commit,
  /** §5.3: a refused append does not change the commit index, because the log may differ from the leader's. */
  commitWhenRefused: (commit: Index, _leaderCommit: Index, _lastIndex: Index): Index => commit,
  /**
   * Figure 2, persistent state: a follower acknowledges entries only when they are on disk. `hasChanged`: the append has
   * changed the log. If it has not, the entries may still be on their way to the disk.
   */
  mustPersistFirst: (_hasChanged: boolean): boolean => true,
  /** §5.3: a follower's log is known to equal the leader's only up to the end of the message. */
  knownMatch: (covered: Index, _lastIndex: Index): Index => covered,
  /** §5.3: match is what the follower has acknowledged, not what was sent. */
  confirmedMatch: (answered: Index, _lastIndex: Index): Index => answered,
  /**
   * §5.3: only the refusal of the latest append counts. Others are late and would undo progress. A refusal at or below
   * match means that the follower has lost entries, and sending again at once would not help.
   */
  isNewRefusal: ({ prevIndex, mode, match, next }: RefusedAppend): boolean =>
    prevIndex > match && (mode === 'probing' ? prevIndex === next - 1 : prevIndex < next),
  /**
   * Figure 2, persistent state: a follower must keep acknowledged entries for the rest of the term, since only a later
   * term's leader can remove them. If they are missing, its disk was rolled back or does not sync, and it may have lost
   * votes and terms too. It is treated as permanently failed, as if it had lost everything.
   *
   * Messages may be reordered, so a refusal proves a loss only if its append was sent after the acknowledgment arrived: its
   * round must be later than any that had started by then.
   *
   * This cannot detect lost votes and terms, entries that were acknowledged only to an earlier leader, or entries that no
   * append from this leader referred to. That is harmless if all other nodes have those entries when the node starts,
   * because any majority then includes one that has them.
   */
  hasForgotten: ({ round, prevIndex, lastIndex, match, matchRound }: RefusalEvidence): boolean =>
    round > matchRound && (prevIndex <= match || (lastIndex !== undefined && lastIndex < match)),
  /** §5.3: a refusal only hints where to look next. The logs may still differ before that point. */
  matchAfterRefusal: (match: Index, _hinted: Index): Index => match,
  /** §5.3: after a refusal the leader continues at the follower's hint. */
  nextToTry: (hinted: Index, _refused: Index): Index => hinted,
  /** §5.3, thesis §10.2.2: after a refusal during streaming, the leader probes for the common part of the logs. */
  mustProbeAgain: (): boolean => true,
  /** §5.3: a follower commits at most up to the end of the message. Entries after it may be from another leader. */
  followerCommit: (leaderCommit: Index, covered: Index, _lastIndex: Index): Index =>
    Math.min(leaderCommit, covered),

  /** §5.4.1: a candidate reports the last entry of its log, not its own term. */
  claimedEnd: ({ lastIndex, lastTerm }: LogEnd, _term: Term): LogEnd => ({ lastIndex, lastTerm }),
  /** §5.4.1, §7: a voter compares its whole log, including uncommitted and compacted entries. */
  comparedEnd: (log: VotersLog, _commit: Index): LogEnd => log,
  /** §5.4.1: the later last term wins, and with equal terms the longer log. */
  isLogUpToDate: (candidate: LogEnd, own: LogEnd): boolean =>
    candidate.lastTerm > own.lastTerm ||
    (candidate.lastTerm === own.lastTerm && candidate.lastIndex >= own.lastIndex),
  /** §5.4.2: only entries of the leader's own term are committed by counting replicas; see figure 8. */
  mayCommitByCounting: (entryTerm: Term | undefined, ownTerm: Term): boolean => entryTerm === ownTerm,
  /** Thesis §10.2.1: a leader may send entries before they are on its own disk, but counts itself only once they are. */
  ownMatch: (persisted: Index, _lastIndex: Index): Index => persisted,
  /** Thesis §10.2.1: entries that were persisted in an older term may have been overwritten since. */
  mayTrustDisk: (writtenInTerm: Term, ownTerm: Term): boolean => writtenInTerm === ownTerm,

  /**
   * §6: elections, commits and reads need a quorum of each of these sets. They exclude learners, and `counting`, the
   * deciding node, if it does not vote.
   */
  decidingSets: ({ voters, outgoing }: Membership, _counting: NodeId): readonly (readonly NodeId[])[] =>
    outgoing === undefined ? [voters] : [voters, outgoing],
  /** §6: a candidate uses the latest membership in its log, committed or not. */
  electingMembership: (latest: Membership, _committed: Membership): Membership => latest,
  /**
   * §6: only voters start elections. Thesis §4.2.2: a node that is being removed may still do so until its removal is
   * committed, since it may be the only node with that entry, and then no other could be elected.
   */
  mayCampaign: (id: NodeId, current: Membership, committed: Membership): boolean =>
    votes(id, current) || votes(id, committed),
  /** §6: a change of voters needs a joint membership in between. */
  needsJoint: (from: readonly NodeId[], to: readonly NodeId[]): boolean =>
    from.length !== to.length || from.some((id) => !to.includes(id)),
  /** Ongaro on raft-dev, 2015: a leader must commit an entry of its own term before it changes the membership. */
  mayChangeMembership: (termAtCommit: Term | undefined, ownTerm: Term): boolean => termAtCommit === ownTerm,
  /** §6: the latest membership in the log is in effect, so it ends if its entry is truncated. */
  truncatesMembership: (): boolean => true,
  /** §6: the latest membership in the log is in effect after a restart, too. */
  recoversMembership: (): boolean => true,
  /** §6, §7: a snapshot's membership replaces all memberships of the replaced log. */
  adoptsSnapshotMembership: (): boolean => true,
  /** §6: one change at a time. Whether the last one is complete. */
  isChangeDone: ({ outgoing }: Membership, changedAt: Index, commit: Index): boolean =>
    outgoing === undefined && changedAt <= commit,
  /** §6: the joint membership must be committed before the leader moves to the new one. */
  mayLeaveJoint: (changedAt: Index, commit: Index): boolean => changedAt <= commit,
  /** §6: a leader that is not a voter steps down once that membership is committed. */
  mustStepDown: (id: NodeId, { voters, outgoing }: Membership, changedAt: Index, commit: Index): boolean =>
    outgoing === undefined && changedAt <= commit && !voters.includes(id),

  /**
   * §7: a snapshot has the membership of its own index. `first`: the membership at the start of the remaining log;
   * `current`: the latest.
   */
  snapshotMembership: (asOfIndex: Membership, _first: Membership, _current: Membership): Membership =>
    asOfIndex,
  /** §7: a snapshot up to the commit index or before it is obsolete. */
  isSnapshotNewer: (index: Index, commit: Index): boolean => index > commit,
  /** §7: a node can use any snapshot, even one from before it was added. */
  mayInstall: (_id: NodeId, _asOfSnapshot: Membership): boolean => true,
  /** §7: whether a chunk belongs to the snapshot that is being received. */
  isSameSnapshot: (current: SnapshotName, chunk: SnapshotName): boolean =>
    current.term === chunk.term && current.index === chunk.index,
  /** §7: chunks are accepted in order, without gaps. */
  isNextChunk: (offset: number, received: number): boolean => offset === received,
  /** §7: a log that contains the snapshot's last entry is kept, with all entries after it. Any other log is discarded. */
  keepsLog: (termFound: Term | undefined, snapshotTerm: Term): boolean => termFound === snapshotTerm,
  /**
   * §7: after a restart everything that the snapshot covers is applied, even if the log still has some of it. `logBase`:
   * the last compacted entry.
   */
  appliedAtRestart: (snapshotIndex: Index, _logBase: Index, _lastIndex: Index): Index => snapshotIndex,
  /**
   * Figure 2, volatile state: after a restart only the snapshot is known to be committed. Other nodes may lack the rest
   * of the log.
   */
  committedAtRestart: (snapshotIndex: Index, _lastIndex: Index): Index => snapshotIndex,

  /** §8: a leader starts its term with an empty entry, or it may never learn what is committed. */
  needsNoop: (): boolean => true,
  /** §8: only the leader serves reads itself. Others ask the leader first. */
  mayTakeRead: (role: Role): boolean => role === 'leader',
  /** §8: a leader knows the commit index only after it has committed an entry of its own term. */
  knowsCommit: (termAtCommit: Term | undefined, ownTerm: Term): boolean => termAtCommit === ownTerm,
  /** §8: an answer confirms the round that it names, not later ones. */
  answeredRound: (named: number, _latest: number): number => named,
  /** §8: a majority must have answered a round that started after the read arrived. */
  isReadConfirmed: (roundAtArrival: number, confirmedRound: number, _lease: Lease): boolean =>
    confirmedRound > roundAtArrival,
  /** Thesis §6.4.1: no other node can be elected while the lease holds. */
  mayReadByLease: ({ ageMs, electionMs, driftBound, isHandedOver }: Lease): boolean =>
    driftBound !== null && !isHandedOver && ageMs < electionMs / driftBound,
  /** Thesis §6.4.1: a clock that went back, or a pause longer than a heartbeat, ends every lease. */
  mayTrustClock: (sinceLastMs: number, lateMs: number, heartbeatMs: number): boolean =>
    sinceLastMs >= 0 && lateMs <= heartbeatMs,
  /** Thesis §6.4: a read index counts only for the current request in the current term. */
  isReadIndexFor: (answer: ReadIndexRequest, asked: ReadIndexRequest): boolean =>
    answer.term === asked.term && answer.id === asked.id,
  /** Thesis §6.4: a follower reads at the leader's commit index, which can be ahead of its own. */
  indexToRead: (leaderCommit: Index, _ownCommit: Index): Index => leaderCommit,
  /** Thesis §6.4: a follower repeats its request if the leader is alive and has not answered. */
  mustAskAgain: (): boolean => true,
  /** Thesis §6.4: a request only serves reads that arrived before it was sent. Later ones wait for the next. */
  mayJoinRequest: (): boolean => false,
  /** §8: a read waits until its read index is applied. */
  mayServeRead: (index: Index, applied: Index): boolean => index <= applied,

  /** §5.3, §8: a client gets its answer once its entry is committed. */
  mayAcknowledge: (entryIndex: Index, commit: Index): boolean => entryIndex <= commit,
  /**
   * §5.4.2, §8: an index identifies a proposal only within one leadership, so pending proposals are abandoned when it ends.
   */
  mustAbandon: (): boolean => true,
  /** §5.4.2, §8: a later leader may still commit the entries of a deposed one. */
  mayStillCommit: (): boolean => true,
};

export type Rules = Readonly<typeof paperRules>;

function votes(id: NodeId, { voters, outgoing }: Membership): boolean {
  return voters.includes(id) || outgoing?.includes(id) === true;
}
