// A node's status, for operators, reports and clients that are looking for the leader.

import type { Index, Membership, NodeId, Role, Term } from './messages.ts';
import type { NodeState } from './node-state.ts';
import type { ProgressMode } from './replication/follower-progress.ts';

/** Since the node was started. */
export const noCounts = {
  electionsStarted: 0,
  /** How often a new leader became known. */
  leaderChanges: 0,
  /** Refused proposals. */
  proposalsDropped: 0,
  snapshotsSent: 0,
  snapshotsInstalled: 0,
  /** Rounds of messages that this node started as leader. */
  rounds: 0,
};

export type Counts = Readonly<typeof noCounts>;

/** A leader's view of a follower. */
export interface FollowerStatus {
  readonly mode: ProgressMode;
  readonly match: Index;
  readonly next: Index;
}

export interface RaftStatus {
  readonly id: NodeId;
  readonly role: Role;
  readonly term: Term;
  readonly leader: NodeId | null;
  readonly membership: Membership;
  readonly commit: Index;
  /** The core has returned the entries up to this index for applying. */
  readonly applied: Index;
  /** The index after the base of the log. */
  readonly firstIndex: Index;
  readonly lastIndex: Index;
  /** The index of the latest snapshot, or 0. */
  readonly snapshotIndex: Index;
  /** Time since the last message from each other node, or `null` if there was none. */
  readonly lastContactMs: Readonly<Record<NodeId, number | null>>;
  /** Only on a leader. */
  readonly followers?: Readonly<Record<NodeId, FollowerStatus>>;
  readonly counts: Counts;
}

/** `heardAt`: the time of each node's last message. Like `now`, in ms on the clock of `step`. */
export function statusOf(
  node: NodeState,
  followers: Readonly<Record<NodeId, FollowerStatus>> | undefined,
  heardAt: ReadonlyMap<NodeId, number>,
  now: number,
): RaftStatus {
  const lastContactMs = Object.fromEntries(
    node.peers.map((peer) => {
      const at = heardAt.get(peer);
      return [peer, at === undefined ? null : now - at];
    }),
  );
  const { id, role, term, leader, membership, commit, applied, counts, log, snapshot } = node;
  return {
    id,
    role,
    term,
    leader,
    membership,
    commit,
    applied,
    firstIndex: log.base.index + 1,
    lastIndex: log.lastIndex,
    snapshotIndex: snapshot?.index ?? 0,
    lastContactMs,
    ...(followers && { followers }),
    counts: { ...counts },
  };
}
