// Sends and receives frames between the nodes of a cluster. A node only writes to connections that it opened and only
// reads from those that it accepted, so that each direction has its own connection and can be cut alone. Frames may be
// lost: Raft repeats its messages, and a lost forwarded request times out.

import type { Address } from '../../../../harness/core/environment.ts';
import type { NodeId } from '../../raft/messages.ts';
import type { Connection, ConnectionEvents, Listener } from '../host.ts';
import { AcceptedConnection } from './accepted-connection.ts';
import { DialedConnection, type DialedConnectionOptions } from './dialed-connection.ts';
import { FrameError } from './frames.ts';
import type { JoinChallenge, NodeIdentity } from './known-peers.ts';
import type { Hello, PeerFrame } from './peer-frame.ts';

/** Limits the memory that a misbehaving peer can use. Beyond this limit, warnings may repeat. */
const maxWarnings = 100;

interface TransportOptions extends DialedConnectionOptions {
  readonly peers: ReadonlyMap<NodeId, Address>;
  /** Whether the node is accepted. Rejects only if this node ends. */
  readonly admit: (
    from: NodeId,
    identity: NodeIdentity,
  ) => boolean | JoinChallenge | Promise<boolean | JoinChallenge>;
  /** The number of the join with which this node has last seen the peer. */
  readonly metJoin: (peer: NodeId) => number;
  readonly onFrame: (from: NodeId, frame: PeerFrame) => void;
  /** A node of this cluster was refused because it is not a peer. */
  readonly onStranger?: (node: NodeId) => void;
}

export class Transport {
  readonly #options: TransportOptions;
  readonly #links = new Map<NodeId, DialedConnection>();
  readonly #accepted = new Set<AcceptedConnection>();
  /** Each warning is logged once, since refused peers keep retrying. */
  readonly #warnings = new Set<string>();
  #listener: Listener | undefined;
  #isDialing = false;
  #isClosed = false;

  constructor(options: TransportOptions) {
    this.#options = options;
    this.setPeers(options.peers);
  }

  /** Sets the peers and their addresses. Connections to other nodes or addresses are closed. */
  setPeers(peers: ReadonlyMap<NodeId, Address>): void {
    if (this.#isClosed) return;
    this.#warnings.clear();
    for (const [peer, link] of this.#links) {
      const address = peers.get(peer);
      if (address !== undefined && link.isTo(address)) continue;
      link.close();
      this.#links.delete(peer);
    }
    for (const [peer, address] of peers) {
      if (this.#links.has(peer)) continue;
      const link = new DialedConnection(this.#options, peer, address);
      this.#links.set(peer, link);
      if (this.#isDialing) link.dial();
    }
  }

  /** Rejects if the address is in use. */
  async listen(address: Address): Promise<void> {
    this.#listener = await this.#options.host.network.listen(address, (connection) =>
      this.#accept(connection),
    );
  }

  dial(): void {
    this.#isDialing = true;
    for (const link of this.#links.values()) link.dial();
  }

  /** False: nothing was sent and nothing will be. True: the frame may arrive, even late. */
  send(to: NodeId, frame: PeerFrame): boolean {
    return this.#links.get(to)?.send(frame) ?? false;
  }

  /** Makes this peer repeat its hello, because the answer may have changed. */
  requestHello(peer: NodeId): void {
    for (const accepted of this.#accepted) if (accepted.hello?.from === peer) accepted.destroy();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    for (const link of this.#links.values()) link.close();
    await this.#listener?.close();
  }

  #accept(connection: Connection): ConnectionEvents {
    const accepted = new AcceptedConnection(connection, {
      checkPeer: (hello) => this.#checkPeer(hello),
      onFrame: (from, frame) => {
        const link = this.#links.get(from);
        if (link === undefined) throw new FrameError('it is no longer a peer');
        link.onFrame(frame);
        if (frame.kind !== 'joined') this.#options.onFrame(from, frame);
        else if (frame.incarnation === this.#options.identity().incarnation) link.setJoin(frame.join);
      },
      onClose: () => void this.#accepted.delete(accepted),
      log: (line) => this.#warnOnce(line),
    });
    this.#accepted.add(accepted);
    return accepted;
  }

  #checkPeer(hello: Hello): boolean | Promise<boolean> {
    const { cluster, id, admit, onStranger } = this.#options;
    if (hello.cluster !== cluster) {
      throw new FrameError(`a hello for cluster ${excerpt(hello.cluster)}, this is ${excerpt(cluster)}`);
    }
    if (hello.to !== id) {
      throw new FrameError(`a hello for node ${excerpt(hello.to)}, this is ${excerpt(id)}`);
    }
    if (!this.#links.has(hello.from)) {
      onStranger?.(hello.from);
      throw new FrameError(`a hello from node ${excerpt(hello.from)}, which is not a peer`);
    }
    const admitted = admit(hello.from, hello.life);
    if (admitted === true || admitted instanceof Promise) this.#closeFormer(hello);
    if (!(admitted instanceof Promise)) return this.#finish(hello, admitted);
    return admitted.then((later) => this.#finish(hello, later));
  }

  /** Data of another incarnation may still arrive and must not be attributed to this one. */
  #closeFormer({ from, life: { incarnation } }: Hello): void {
    for (const accepted of this.#accepted) {
      const { hello } = accepted;
      if (hello?.from === from && hello.life.incarnation !== incarnation) accepted.destroy();
    }
  }

  #finish({ from, life }: Hello, admitted: boolean | JoinChallenge): boolean {
    const link = this.#links.get(from);
    const { incarnation } = life;
    if (admitted === true) {
      link?.accept();
      link?.onHello();
      return true;
    }
    if (admitted !== false) {
      link?.write({ kind: 'joined', incarnation, join: admitted.joined });
      return false;
    }
    const refusal = { kind: 'turned-away', incarnation, join: this.#options.metJoin(from) } as const;
    // A second process with this name must not affect the connection to the first.
    if ([...this.#accepted].some(({ peer }) => peer === from)) link?.write(refusal);
    else link?.refuse(refusal);
    this.#warnOnce(`node ${from} has lost its data: remove it and add it again`);
    return false;
  }

  #warnOnce(line: string): void {
    if (this.#warnings.has(line)) return;
    if (this.#warnings.size === maxWarnings) this.#warnings.clear();
    this.#warnings.add(line);
    this.#options.host.log(line);
  }
}

/** Keeps log lines short, whatever a peer sends. */
function excerpt(name: string): string {
  return JSON.stringify(name.length > 64 ? `${name.slice(0, 64)}…` : name);
}
