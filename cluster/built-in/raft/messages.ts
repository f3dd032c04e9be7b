// The messages between nodes, and the input and effects of one step, all as plain data. Section numbers (§) refer to Ongaro
// and Ousterhout, "In search of an understandable consensus algorithm (extended version)".

export type NodeId = string;
export type Term = number;
/** The first entry has index 1; 0 means before the first entry. */
export type Index = number;
/** §5.1. A pre-candidate asks whether it would win before it starts an election (thesis §9.6). */
export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** §6: the members of the cluster. */
export interface Membership {
  readonly voters: readonly NodeId[];
  /** The old voters during a joint membership. */
  readonly outgoing?: readonly NodeId[];
  /** Learners receive the log but do not vote. */
  readonly learners: readonly NodeId[];
  /** The address of each node for its peers, HOST:PORT. The core does not use it. */
  readonly addresses: Readonly<Record<NodeId, string>>;
  /**
   * For each node that was added later, a number that increases each time it is added, which distinguishes it from earlier
   * members with the same name. The core does not use it.
   */
  readonly joins?: Readonly<Record<NodeId, number>>;
}

export interface Entry {
  readonly index: Index;
  readonly term: Term;
  /** The encoded command. The empty string is the no-op with which a leader starts its term. */
  readonly data: string;
  /** §6: the membership from this entry on. `data` is empty. */
  readonly membership?: Membership;
}

/** §7: a snapshot covers all entries up to `index`. The membership is the one at that index. */
export interface SnapshotMark {
  readonly index: Index;
  readonly term: Term;
  readonly membership: Membership;
}

export interface Snapshot extends SnapshotMark {
  /** The encoded state. */
  readonly data: string;
}

export type Message =
  | {
      readonly kind: 'request-vote';
      readonly term: Term;
      readonly lastIndex: Index;
      readonly lastTerm: Term;
      /** The leader requested this election (thesis §3.10), so voters may skip the check for a live leader. */
      readonly transfer?: true;
    }
  | { readonly kind: 'vote'; readonly term: Term; readonly granted: boolean }
  /** Thesis §9.6: `term` is the one in which the sender would start an election. The receiver's term does not change. */
  | { readonly kind: 'pre-vote'; readonly term: Term; readonly lastIndex: Index; readonly lastTerm: Term }
  /** `requested` is the term of the request; `term` is the sender's, as in all messages. */
  | {
      readonly kind: 'pre-voted';
      readonly term: Term;
      readonly requested: Term;
      readonly granted: boolean;
    }
  | {
      readonly kind: 'append';
      readonly term: Term;
      readonly prevIndex: Index;
      readonly prevTerm: Term;
      readonly entries: readonly Entry[];
      readonly commit: Index;
      /** Counts up from 1 and is never reused within a term. Answers confirm the leadership for reads (§8). */
      readonly round: number;
    }
  | {
      readonly kind: 'appended';
      readonly term: Term;
      readonly round: number;
      /** The follower's log equals the leader's up to this index. */
      readonly match: Index;
    }
  | {
      readonly kind: 'refused';
      readonly term: Term;
      /** 0 if the append was from an older term: this confirms no round, and the other members mean nothing. */
      readonly round: number;
      /** The prevIndex of the refused append. */
      readonly prevIndex: Index;
      /** §5.3: the conflicting term and its first index. Without a term, the follower's log ends before firstIndex. */
      readonly conflictTerm?: Term;
      readonly firstIndex: Index;
    }
  /** §7: one chunk of a snapshot. The term and index identify the snapshot. */
  | {
      readonly kind: 'install';
      readonly term: Term;
      readonly round: number;
      readonly mark: SnapshotMark;
      /** This chunk's offset in the snapshot's data, in UTF-16 code units. */
      readonly offset: number;
      readonly chunk: string;
      /** Whether this is the last chunk. */
      readonly done: boolean;
    }
  | {
      readonly kind: 'installed';
      readonly term: Term;
      /** 0 if the chunk was from an older term, as in `refused`. */
      readonly round: number;
      /** The index of the snapshot. */
      readonly index: Index;
      /** The offset of the next chunk that the follower needs. */
      readonly offset: number;
      /** The sender needs no more chunks: it has everything that the snapshot covers. */
      readonly done: boolean;
    }
  /** Thesis §3.10: start an election now, without waiting for a timeout. */
  | { readonly kind: 'timeout-now'; readonly term: Term }
  /** Thesis §6.4: a follower requests a read index. The sender never reuses an `id`. */
  | { readonly kind: 'ask-read'; readonly term: Term; readonly id: number }
  | { readonly kind: 'read-at'; readonly term: Term; readonly id: number; readonly index: Index };

export interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
  /**
   * `persisted`: the message must wait until everything that this batch persists is on disk. Messages to one peer should
   * stay in order; if they do not, they are merely late or early.
   */
  readonly barrier: 'none' | 'persisted';
}

/** Must be on stable storage before a node answers any message (§5, figure 2). */
export interface HardState {
  readonly term: Term;
  readonly votedFor: NodeId | null;
}

/** The caller's ID for a request. Exactly one answer carries it. */
export type Ticket = number;

export type Input =
  | { readonly kind: 'tick' }
  | { readonly kind: 'receive'; readonly from: NodeId; readonly message: Message }
  | { readonly kind: 'propose'; readonly ticket: Ticket; readonly data: string }
  /** `lease` has an effect only if the options allow it. A follower requests the index from its leader. */
  | {
      readonly kind: 'read';
      readonly ticket: Ticket;
      readonly consistency?: 'linearizable' | 'lease';
    }
  /** §6: the requested membership. New voters must be learners that have caught up. */
  | {
      readonly kind: 'change-membership';
      readonly ticket: Ticket;
      readonly voters: readonly NodeId[];
      readonly learners: readonly NodeId[];
      readonly addresses: Readonly<Record<NodeId, string>>;
      readonly joins?: Readonly<Record<NodeId, number>>;
      /** The applied index from which the request was computed. Later changes are not included in it. */
      readonly asOf: Index;
    }
  /** Thesis §3.10: transfers the leadership to `to`, or to the most up-to-date voter. */
  | { readonly kind: 'transfer'; readonly ticket: Ticket; readonly to?: NodeId }
  /** §7: a snapshot of the state at this index is on disk, so the entries that it covers can be compacted. */
  | {
      readonly kind: 'compact';
      readonly index: Index;
      readonly data: string;
      /** Overrides the limit of the same name. */
      readonly keepEntries?: number;
    }
  /** Reports that the write of `Effects.whenPersisted` is done. `term` is the node's term when it was requested. */
  | { readonly kind: 'persisted'; readonly index: Index; readonly term: Term };

/** Why a request was refused. It had no effect. */
export type Refusal =
  /** Another node is the leader, or no leader is known. */
  | 'not-leader'
  | 'no-leader'
  /** A leadership transfer is in progress. */
  | 'transferring'
  /** Too many uncommitted proposals or unconfirmed reads. */
  | 'overloaded'
  /** An earlier change of membership is not committed. */
  | 'change-pending'
  /** The leader has not committed an entry of its term yet. Retry soon. */
  | 'too-early'
  /** No member or no voter has this name. */
  | 'unknown-node'
  /** The new voter is not a learner that has caught up. */
  | 'not-caught-up'
  /** There are no voters, or a node is listed twice. */
  | 'bad-membership';

export type Answer =
  /** The entry is committed; for a change of membership, the last entry. Applying it gives the result. */
  | { readonly kind: 'committed'; readonly ticket: Ticket; readonly index: Index }
  /** The read can be answered from any state that has applied this index. */
  | { readonly kind: 'readable'; readonly ticket: Ticket; readonly index: Index }
  /** The request never entered a log and never will: definite. */
  | {
      readonly kind: 'rejected';
      readonly ticket: Ticket;
      readonly leader: NodeId | null;
      readonly why?: Refusal;
    }
  /**
   * The entry is in a log, but this node is no longer the leader. A later leader may commit it, so the outcome is
   * indefinite.
   */
  | { readonly kind: 'abandoned'; readonly ticket: Ticket }
  /** The transfer's target is now the leader. */
  | { readonly kind: 'transferred'; readonly ticket: Ticket }
  /** The target did not take over in time. The status shows whether this node is still the leader. */
  | { readonly kind: 'transfer-failed'; readonly ticket: Ticket };

/**
 * A follower lacks entries that it acknowledged in this term, so its disk has lost them. The caller must ignore that
 * follower from now on.
 */
export interface Forgotten {
  readonly node: NodeId;
  /** The follower acknowledged the entries up to this index. */
  readonly acknowledged: Index;
  /** The prevIndex that it refused, or after which its log ends. */
  readonly refused: Index;
}

/**
 * To be carried out in this order: send messages without a barrier → persist and sync → send the others → restore → apply
 * → answer. Then step the input `whenPersisted`. Later inputs can be stepped, and entries applied and answered, before
 * the disk is done: committed entries are on the disks of a majority, which includes this node only once it has persisted
 * them. Writes, the messages that wait for them, and `whenPersisted` must stay in the order of the steps.
 */
export interface Effects {
  readonly persist?:
    | {
        readonly hardState?: HardState | undefined;
        /**
         * A complete snapshot from the leader. It replaces older snapshots and the whole log; remaining entries are in
         * `append`.
         */
        readonly snapshot?: Snapshot | undefined;
        /** Remove the entries from this index on before `append`. */
        readonly truncateFrom?: Index | undefined;
        readonly append: readonly Entry[];
        /** Entries before this index can be deleted: the snapshot that covers them is on disk. */
        readonly compactTo?: Index | undefined;
      }
    | undefined;
  /** The input to step once `persist` is on disk. */
  readonly whenPersisted?: Extract<Input, { kind: 'persisted' }> | undefined;
  readonly send: readonly Envelope[];
  /** Reported by a leader, each time that it is noticed. */
  readonly forgotten?: readonly Forgotten[] | undefined;
  /** Replace the state by this snapshot before applying entries. */
  readonly restore?: Snapshot | undefined;
  /** Committed entries in order, each exactly once, including no-ops and changes of membership. */
  readonly apply: readonly Entry[];
  readonly answers: readonly Answer[];
}
