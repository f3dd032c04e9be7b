// Checks that each member keeps its data directory, and handles the refusal of this node by its peers. See
// known-peers.ts.

import type { Forgotten, Membership, Message, NodeId } from '../../raft/messages.ts';
import type { HostClock, Timer } from '../host.ts';
import { StorageError } from '../storage/storage-error.ts';
import {
  isDefinitelyLost,
  type JoinChallenge,
  type KnownPeers,
  type MembershipEntry,
  mayCount,
  membershipEntryOf,
  type NodeIdentity,
} from './known-peers.ts';

/**
 * How long a refused node waits to learn that it was added again: longer than a leader needs to
 * reach a new process and send it the missing entries.
 */
const suspicionMs = 2_000;

interface PeerIdentityOptions {
  readonly id: NodeId;
  /** The incarnation of this node's data directory. */
  readonly incarnation: string;
  /** This node may be one of the initial voters. */
  readonly mayBeInitialMember: boolean;
  readonly dataDirectory: string;
  readonly clock: HostClock;
  readonly replica: {
    /** The last applied membership, which is committed. */
    readonly membership: Membership;
    /** Has the latest membership in the log. */
    readonly raft: { readonly membership: Membership };
  };
  readonly knownPeers: KnownPeers;
  /** Makes a peer repeat its hello. */
  readonly requestHello: (peer: NodeId) => void;
  readonly log: (line: string) => void;
  readonly onFatal: (error: unknown) => void;
}

/**
 * A peer has refused this node for losing its data, and this node's own log does not contradict
 * that.
 */
interface Suspicion {
  /** The highest join number with which a peer has seen this node. */
  readonly seenJoin: number;
  readonly timer: Timer;
}

export class PeerIdentity {
  readonly #options: PeerIdentityOptions;
  /** The committed membership when the members were last checked. */
  #members: Membership;
  readonly #turnedAwayBy = new Set<NodeId>();
  #suspicion: Suspicion | undefined;
  #isClosed = false;

  constructor(options: PeerIdentityOptions) {
    this.#options = options;
    this.#members = options.replica.membership;
  }

  /** What this node's hello says. */
  identity(): NodeIdentity {
    const { id, incarnation, replica } = this.#options;
    return { incarnation, join: membershipEntryOf(id, replica.membership).join };
  }

  /** Whether the node is accepted. Its identity is stored by then. */
  admit(from: NodeId, identity: NodeIdentity): boolean | JoinChallenge | Promise<boolean> {
    const admitted = this.#options.knownPeers.admit(from, identity, this.#entryOf(from));
    return admitted instanceof Promise ? this.#orStop(admitted) : admitted;
  }

  /** Whether Raft may process this message. Answers about the log must come from the current node of that name. */
  mayReceive(from: NodeId, { kind }: Message): boolean {
    if (kind !== 'appended' && kind !== 'refused' && kind !== 'installed') return true;
    const { replica } = this.#options;
    return mayCount(from, replica.raft.membership, replica.membership);
  }

  /**
   * Whether this message may be sent. While it is unclear whether this node has lost its data, it neither votes nor
   * leads, but can catch up.
   */
  maySend({ kind }: Message): boolean {
    return this.#suspicion === undefined || kind === 'appended' || kind === 'refused' || kind === 'installed';
  }

  /** See KnownPeers.joinOf. */
  metJoin(peer: NodeId): number {
    return this.#options.knownPeers.joinOf(peer);
  }

  /**
   * A leader has noticed that the follower's disk is in an older state (raft/rules.ts, hasForgotten). This node refuses
   * that data directory from now on, as if all data were lost.
   */
  onForgotten({ node, acknowledged, refused }: Forgotten): void {
    const { knownPeers, requestHello, log } = this.#options;
    const refusing = knownPeers.refuse(node);
    if (refusing === undefined) return;
    const what = `has acknowledged entries up to ${acknowledged} and lacks some: it refused what follows ${refused}`;
    log(`node ${node} ${what}; its data is an older copy`);
    // A failed write has already stopped the node.
    this.#orStop(refusing)
      .then(() => requestHello(node))
      .catch(() => {});
  }

  /** The log has changed: nodes that were added again must identify themselves, and removed ones can be forgotten. */
  stepped(): void {
    const { replica, knownPeers, requestHello } = this.#options;
    if (this.#suspicion !== undefined && !this.#isDefinitelyLost(this.#suspicion.seenJoin))
      this.#endSuspicion();
    const [former, latest] = [this.#members, replica.membership];
    if (former === latest) return;
    this.#members = latest;
    for (const node of Object.keys(latest.joins ?? {})) {
      if (membershipEntryOf(node, latest).join !== membershipEntryOf(node, former).join) requestHello(node);
    }
    // A failed write has already stopped the node.
    this.#orStop(knownPeers.keepOnly((node) => this.#entryOf(node).isMember)).catch(() => {});
  }

  /**
   * A peer has seen this node with another data directory, or with more data. A node that has lost its data must end,
   * because others in the same state would accept it. It first waits for the leader, which may report that this node was
   * added again. A node that is being added for the first time keeps waiting, since the peer does not know about it yet.
   */
  onTurnedAway(from: NodeId, { incarnation, join }: NodeIdentity): void {
    if (this.#isClosed || incarnation !== this.#options.incarnation) return;
    if (!this.#isDefinitelyLost(join)) {
      if (this.#turnedAwayBy.has(from)) return;
      this.#turnedAwayBy.add(from);
      this.#options.log(
        `node ${from} refuses this node, which had other data before; waiting until it is added again`,
      );
    } else if (this.#suspicion === undefined) {
      const timer = this.#options.clock.timer(suspicionMs, () => this.#stopAsLost(from));
      this.#suspicion = { seenJoin: join, timer };
    } else if (join > this.#suspicion.seenJoin) {
      this.#suspicion = { ...this.#suspicion, seenJoin: join };
    }
  }

  #isDefinitelyLost(seenJoin: number): boolean {
    const { id, mayBeInitialMember, replica } = this.#options;
    return isDefinitelyLost(
      membershipEntryOf(id, replica.raft.membership).join,
      seenJoin,
      mayBeInitialMember,
    );
  }

  #stopAsLost(peer: NodeId): void {
    const { id, dataDirectory, onFatal } = this.#options;
    const what = `is not the directory that node ${peer} knows of node ${id}, or an older copy of it`;
    onFatal(
      new StorageError(`${dataDirectory}: ${what}: its data is lost; remove the node and add it again`),
    );
  }

  #endSuspicion(): void {
    this.#suspicion?.timer.cancel();
    this.#suspicion = undefined;
  }

  /** Waits for pending writes. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#endSuspicion();
    await this.#options.knownPeers.close();
  }

  /** Whether the node is a member by the log, committed or not. The number of its join must be committed. */
  #entryOf(node: NodeId): MembershipEntry {
    const { replica } = this.#options;
    const { isMember, join } = membershipEntryOf(node, replica.membership);
    return { isMember: isMember || membershipEntryOf(node, replica.raft.membership).isMember, join };
  }

  async #orStop<T>(work: Promise<T>): Promise<T> {
    try {
      return await work;
    } catch (error) {
      if (!this.#isClosed) this.#options.onFatal(error);
      throw error;
    }
  }
}
