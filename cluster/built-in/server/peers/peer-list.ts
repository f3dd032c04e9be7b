// Decides which nodes this one keeps connections to, as the membership changes.

import type { Address } from '../../../../harness/core/environment.ts';
import { membersOf } from '../../raft/membership.ts';
import type { Membership, NodeId } from '../../raft/messages.ts';
import { parseAddress } from '../address-text.ts';
import type { HostClock, Timer } from '../host.ts';

type Peers = ReadonlyMap<NodeId, Address>;

interface PeerListOptions {
  readonly id: NodeId;
  /** The nodes on the command line. They remain peers even after their removal, so that they can learn of it. */
  readonly configured: Peers;
  readonly clock: HostClock;
  /** How long a removed node remains a peer. It may still hand over its leadership, or await the reply to its removal. */
  readonly graceMs: number;
  readonly onChange: (peers: Peers) => void;
}

export class PeerList {
  readonly #options: PeerListOptions;
  #peers: Peers;
  #committed: Membership | undefined;
  #latest: Membership | undefined;
  #timer: Timer | undefined;

  constructor(options: PeerListOptions) {
    this.#options = options;
    this.#peers = options.configured;
  }

  /** §6: a node may lead until its removal is committed, so the members of both memberships are peers. */
  update(committed: Membership, latest: Membership): void {
    if (committed === this.#committed && latest === this.#latest) return;
    this.#committed = committed;
    this.#latest = latest;
    const { configured, clock, graceMs } = this.#options;
    const needed = new Map([...this.#peersIn(committed), ...this.#peersIn(latest), ...configured]);
    this.#set(new Map([...this.#peers, ...needed]));
    this.#timer?.cancel();
    if (this.#peers.size > needed.size) this.#timer = clock.timer(graceMs, () => this.#set(needed));
  }

  get nodes(): readonly NodeId[] {
    return [...this.#peers.keys()];
  }

  /** Undefined unless the node is in the latest membership. */
  addressOf(node: NodeId): Address | undefined {
    return this.#latest && this.#peersIn(this.#latest).get(node);
  }

  /** For a member that only a peer's log has. If it leads, no other node would send the entry that added it. */
  add(node: NodeId, address: Address): void {
    if (!this.#peers.has(node)) this.#set(new Map(this.#peers).set(node, address));
  }

  close(): void {
    this.#timer?.cancel();
  }

  #set(peers: Peers): void {
    this.#peers = peers;
    this.#options.onChange(peers);
  }

  #peersIn(membership: Membership): Peers {
    const peers = new Map<NodeId, Address>();
    for (const node of membersOf(membership)) {
      const address = parseAddress(membership.addresses[node] ?? '');
      if (node !== this.#options.id && address !== undefined) peers.set(node, address);
    }
    return peers;
  }
}
