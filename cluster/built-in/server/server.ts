// Assembles the node from transport, replica, requests and client API, and starts and stops them in order. All access to
// the outside goes through the host.

import type { Address } from '../../../harness/core/environment.ts';
import type { Limits } from '../raft/limits.ts';
import type { Membership, NodeId } from '../raft/messages.ts';
import { Raft } from '../raft/raft.ts';
import type { Rules } from '../raft/rules.ts';
import { addressText } from './address-text.ts';
import type { Host, HttpReply, HttpRequest, Listener } from './host.ts';
import { formatReply, parseHttpRequest } from './http/api.ts';
import { nodeMetrics } from './http/node-metrics.ts';
import { maxBodyBytes } from './http/request-body.ts';
import { KnownPeers, type NodeIdentity } from './peers/known-peers.ts';
import type { PeerFrame } from './peers/peer-frame.ts';
import { PeerIdentity } from './peers/peer-identity.ts';
import { PeerList } from './peers/peer-list.ts';
import { Transport } from './peers/transport.ts';
import { Replica } from './replica.ts';
import { errorReply, type Reply, type Request } from './request.ts';
import { Requests } from './requests.ts';
import type { ServerRules } from './server-rules.ts';
import { Storage } from './storage/storage.ts';

export interface ServerOptions {
  readonly id: NodeId;
  /** Nodes of other clusters are refused. */
  readonly cluster: string;
  readonly listenClient: Address;
  readonly listenPeer: Address;
  /** The addresses of other nodes for this one, whatever the membership says: there may be proxies in between. */
  readonly peers: ReadonlyMap<NodeId, Address>;
  /** The initial voters. */
  readonly voters: readonly NodeId[];
  readonly dataDirectory: string;
  /**
   * Rejects a directory without this node's data, because the node had data and must have lost it.
   */
  readonly requiresData: boolean;
  readonly heartbeatMs: number;
  /** The election timeout is one to two times this long. */
  readonly electionMs: number;
  /** The number of applied entries between two snapshots. */
  readonly snapshotEvery: number;
  /** Entries before a snapshot that stay in the log. */
  readonly keepEntries: number;
  /** Limits that have no flag. */
  readonly limits?: Partial<Limits>;
  /** Size of a log segment. */
  readonly segmentBytes: number;
  /** The largest factor by which clocks may differ, which enables reads by lease. `null` disables them. */
  readonly leaseDriftBound: number | null;
  readonly rules: Rules;
  readonly serverRules: ServerRules;
  /** The name of the mutant whose rules are in use. Reported in the status. */
  readonly mutant?: string;
  /** Called at most once. The process must then exit. */
  readonly onFatal: (error: unknown) => void;
}

/** The ticket for the server's own requests. Client tickets start at 1. */
const ownTicket = 0;

interface Running {
  readonly replica: Replica;
  readonly requests: Requests;
  readonly storage: Storage;
  readonly peerIdentity: PeerIdentity;
}

export class Server {
  readonly #host: Host;
  readonly #options: ServerOptions;
  readonly #transport: Transport;
  readonly #peers: PeerList;
  #running: Running | undefined;
  #clients: Listener | undefined;
  /** Resolves when the data is recovered. Peers that connect earlier must wait. */
  readonly #peerIdentity = Promise.withResolvers<PeerIdentity>();
  #onTransferDone: () => void = () => {};
  #isStopping = false;

  private constructor(host: Host, options: ServerOptions) {
    this.#host = host;
    this.#options = options;
    this.#transport = new Transport({
      host,
      cluster: options.cluster,
      id: options.id,
      peers: options.peers,
      identity: () => this.#identity(),
      admit: (from, identity) =>
        this.#running === undefined
          ? this.#peerIdentity.promise.then((peerIdentity) => peerIdentity.admit(from, identity))
          : this.#running.peerIdentity.admit(from, identity),
      metJoin: (peer) => this.#running?.peerIdentity.metJoin(peer) ?? 0,
      onFrame: (from, frame) => this.#onFrame(from, frame),
      onStranger: (node) => {
        for (const peer of this.#peers.nodes) this.#transport.send(peer, { kind: 'locate', node });
      },
    });
    this.#peers = new PeerList({
      id: options.id,
      configured: options.peers,
      clock: host.clock,
      graceMs: options.electionMs,
      onChange: (peers) => this.#transport.setPeers(peers),
    });
  }

  /**
   * Resolves when the node is ready. The addresses are bound before the log is opened, so that a second copy started by
   * accident exits before it touches the data.
   */
  static async start(host: Host, options: ServerOptions): Promise<Server> {
    const server = new Server(host, options);
    await server.#transport.listen(options.listenPeer);
    server.#clients = await host.network.serve(options.listenClient, { maxBodyBytes }, (request) =>
      server.#serve(request),
    );
    await server.#recover();
    server.#transport.dial();
    return server;
  }

  /** Answers a request as the client API does. */
  async ask(request: Request): Promise<Reply> {
    return this.#running?.requests.ask(request) ?? errorReply('starting');
  }

  /** `undefined` until the data is recovered. */
  get replica(): Replica | undefined {
    return this.#running?.replica;
  }

  /**
   * Refuses new requests, transfers the leadership, answers pending requests (for up to one election timeout), finishes
   * the current write and closes everything.
   */
  async stop(): Promise<void> {
    if (this.#isStopping) return;
    this.#isStopping = true;
    if (this.#running !== undefined) {
      const { requests } = this.#running;
      const timeoutMs = this.#options.electionMs;
      await Promise.all([requests.drain(timeoutMs), this.#transferLeadership(this.#running, timeoutMs)]);
      requests.stop();
    }
    await this.#clients?.close();
    await this.#running?.peerIdentity.close();
    await this.#running?.replica.stop();
    this.#peers.close();
    await this.#transport.close();
  }

  async #transferLeadership({ replica }: Running, timeoutMs: number): Promise<void> {
    if (replica.role !== 'leader' || replica.membership.voters.length < 2) return;
    await new Promise<void>((resolve) => {
      const timer = this.#host.clock.timer(timeoutMs, resolve);
      this.#onTransferDone = () => {
        timer.cancel();
        resolve();
      };
      replica.submit({ kind: 'transfer', ticket: ownTicket });
    });
  }

  async #recover(): Promise<void> {
    const { id, cluster, peers, dataDirectory, heartbeatMs, electionMs, snapshotEvery } = this.#options;
    const { leaseDriftBound, keepEntries, rules, serverRules } = this.#options;
    const host = this.#host;
    const recovered = await Storage.open(
      host,
      dataDirectory,
      { cluster, id },
      {
        mayCreate: serverRules.mayStartEmpty(this.#options.requiresData),
        segmentBytes: this.#options.segmentBytes,
        rules: serverRules.storage,
      },
    );
    const { storage, incarnation, hardState, snapshot, entries, tornBytes } = recovered;
    const knownPeers = await KnownPeers.open(host.disk, dataDirectory, (...args) =>
      serverRules.checkIdentity(...args),
    );
    if (tornBytes > 0) host.log(`truncated a torn write of ${tornBytes} bytes from the log`);
    const membership = snapshot?.membership ?? this.#initialMembership();
    const raft = new Raft({
      id,
      membership,
      heartbeatMs,
      electionMs,
      random: () => host.random(),
      rules,
      leaseDriftBound,
      limits: { keepEntries, ...this.#options.limits },
      now: host.clock.now(),
      hardState,
      ...(snapshot && { snapshot }),
      entries,
    });
    const updatePeers = (): void => this.#peers.update(raft.committedMembership, raft.membership);
    const replica = new Replica(
      { host, raft, storage, serverRules, snapshotEvery, ...(snapshot && { snapshot }), membership },
      {
        send: ({ to, message }) => {
          if (peerIdentity.maySend(message)) this.#transport.send(to, { kind: 'raft', message });
        },
        answer: (answer, result) => {
          if (answer.ticket === ownTicket) this.#onTransferDone();
          else requests.onAnswer(answer, result);
        },
        stepped: () => {
          updatePeers();
          peerIdentity.stepped();
          requests.onStepped();
        },
        forgotten: (what) => peerIdentity.onForgotten(what),
        failed: (error) => this.#options.onFatal(error),
      },
    );
    const peerIdentity = new PeerIdentity({
      id,
      incarnation,
      mayBeInitialMember: this.#options.voters.includes(id),
      dataDirectory,
      clock: host.clock,
      replica,
      knownPeers,
      requestHello: (peer) => this.#transport.requestHello(peer),
      log: (line) => host.log(line),
      onFatal: (error) => this.#options.onFatal(error),
    });
    const requests = new Requests({
      host,
      id,
      replica,
      serverRules,
      leaderWaitMs: electionMs,
      send: (to, frame) => this.#transport.send(to, frame),
    });
    updatePeers();
    this.#running = { replica, requests, storage, peerIdentity };
    this.#peerIdentity.resolve(peerIdentity);
    const from = snapshot === undefined ? '' : `a snapshot at index ${snapshot.index} and `;
    host.log(
      `started in term ${hardState.term} with ${from}${entries.length} log entries, ${peers.size} peers`,
    );
  }

  /** The initial membership, or the current one for a node that is being added. */
  #initialMembership(): Membership {
    const { id, voters, peers, listenPeer } = this.#options;
    const addresses = [...peers].map(([peer, address]) => [peer, addressText(address)] as const);
    return {
      voters,
      learners: voters.includes(id) ? [] : [id],
      addresses: Object.fromEntries([...addresses, [id, addressText(listenPeer)]]),
    };
  }

  #identity(): NodeIdentity {
    if (this.#running === undefined) throw new Error('no peer is dialed before recovery has finished');
    return this.#running.peerIdentity.identity();
  }

  #onFrame(from: NodeId, frame: PeerFrame): void {
    if (this.#running === undefined) return;
    const { replica, requests, peerIdentity } = this.#running;
    switch (frame.kind) {
      case 'hello':
      case 'joined':
        // Handled by the transport.
        return;
      case 'turned-away':
        peerIdentity.onTurnedAway(from, frame);
        return;
      case 'locate': {
        const { node } = frame;
        const address = this.#peers.addressOf(node);
        if (address !== undefined) this.#transport.send(from, { kind: 'located', node, address });
        return;
      }
      case 'located':
        this.#peers.add(frame.node, frame.address);
        return;
      case 'raft':
        if (!peerIdentity.mayReceive(from, frame.message)) return;
        replica.submit({ kind: 'receive', from, message: frame.message });
        return;
      case 'forward':
        requests.onForward(from, frame.id, frame.request);
        return;
      case 'forwarded':
        requests.onForwarded(from, frame.id, frame.reply);
        return;
    }
  }

  async #serve(http: HttpRequest): Promise<HttpReply> {
    const parsed = parseHttpRequest(http);
    if (parsed.kind === 'refused') return formatReply(parsed.reply);
    if (parsed.kind === 'ping') return { status: 200, body: '{}' };
    if (this.#running === undefined) return formatReply(errorReply('starting'));
    const { replica, requests, storage } = this.#running;
    switch (parsed.kind) {
      case 'status':
        return { status: 200, body: JSON.stringify(this.status(replica)) };
      case 'metrics':
        return { status: 200, body: nodeMetrics(replica, requests, storage), isText: true };
      case 'snapshot':
        return {
          status: 200,
          body: JSON.stringify({ snapshot: await replica.takeSnapshot(parsed.keepEntries) }),
        };
      case 'request':
        return formatReply(await this.ask(parsed.request));
    }
  }

  status(replica: Replica): Record<string, unknown> {
    const { mutant } = this.#options;
    return {
      ...replica.status(),
      applied: replica.applied,
      logOnDisk: replica.logOnDisk,
      hash: replica.hash(),
      pid: this.#host.pid,
      wallMs: this.#host.wall(),
      ...(mutant !== undefined && { mutant }),
    };
  }
}
