// The node server around the replica. It shares its clients, requests and transport with the Raft register.

import type { NodeId, Snapshot } from '../raft/messages.ts';
import type { Host, HttpReply, HttpRequest, Listener } from '../server/host.ts';
import type { StartOptions } from '../server/host-process.ts';
import { formatReply, parseHttpRequest } from '../server/http/api.ts';
import { maxBodyBytes } from '../server/http/request-body.ts';
import { Transport } from '../server/peers/transport.ts';
import { errorReply, isAdmin } from '../server/request.ts';
import { Requests } from '../server/requests.ts';
import { correctServerRules } from '../server/server-rules.ts';
import { readSnapshot, writeSnapshot } from '../server/storage/snapshot-file.ts';
import { PrimaryBackup } from './primary-backup.ts';

/** Every node answers reads from its own copy. */
const serverRules = { ...correctServerRules, mayReadOwnState: () => true };
/** A node that lost its data needs no new identity: it gets the state from the primary. */
const identity = { incarnation: '0'.repeat(16), join: 0 };
const owner = 0;

export class PrimaryBackupServer {
  readonly #host: Host;
  readonly #options: StartOptions;
  readonly #replica: PrimaryBackup;
  readonly #requests: Requests;
  readonly #transport: Transport;
  #listener: Listener | undefined;
  #saving: Promise<void> | undefined;
  #unsaved: Snapshot | undefined;

  static async start(host: Host, options: StartOptions): Promise<PrimaryBackupServer> {
    const { disk } = host;
    await disk.makeDirectory(options.dataDirectory);
    const path = stateFile(options);
    const saved = (await disk.exists(path)) ? await readSnapshot(disk, path, owner) : undefined;
    const server = new PrimaryBackupServer(host, options, saved);
    await server.#listen();
    return server;
  }

  private constructor(host: Host, options: StartOptions, saved: Snapshot | undefined) {
    const { id, cluster, peers, heartbeatMs: transferMs, electionMs: takeoverMs } = options;
    this.#host = host;
    this.#options = options;
    this.#transport = new Transport({
      host,
      cluster,
      id,
      peers,
      identity: () => identity,
      admit: () => true,
      metJoin: () => 0,
      onFrame: (from, frame) => {
        if (frame.kind === 'raft') this.#replica.receive(from, frame.message);
        else if (frame.kind === 'forward') this.#requests.onForward(from, frame.id, frame.request);
        else if (frame.kind === 'forwarded') this.#requests.onForwarded(from, frame.id, frame.reply);
      },
    });
    const nodes = [id, ...peers.keys()].sort();
    this.#replica = new PrimaryBackup(
      { host, id, nodes, transferMs, takeoverMs, saved },
      {
        send: (to, message) => void this.#transport.send(to, { kind: 'raft', message }),
        answer: (answer, result) => this.#requests.onAnswer(answer, result),
        stepped: () => this.#requests.onStepped(),
        save: (state) => this.#save(state),
      },
    );
    this.#requests = new Requests({
      host,
      id,
      replica: this.#replica,
      serverRules,
      leaderWaitMs: takeoverMs,
      send: (to, frame) => this.#transport.send(to, frame),
    });
  }

  /** The term in which this node is the primary. */
  get leadsIn(): number | undefined {
    return this.#replica.role === 'leader' ? this.#replica.term : undefined;
  }

  async stop(): Promise<void> {
    await this.#requests.drain(this.#options.electionMs);
    this.#requests.stop();
    this.#replica.stop();
    await this.#listener?.close();
    await this.#saving;
    await this.#transport.close();
  }

  async #listen(): Promise<void> {
    const { listenPeer, listenClient } = this.#options;
    await this.#transport.listen(listenPeer);
    this.#listener = await this.#host.network.serve(listenClient, { maxBodyBytes }, (http) =>
      this.#serve(http),
    );
    this.#transport.dial();
  }

  /** Writes the latest state once the previous write is on disk. */
  #save(state: Snapshot): void {
    this.#unsaved = state;
    this.#saving ??= this.#write().catch((error: unknown) => this.#options.onFatal(error));
  }

  async #write(): Promise<void> {
    while (this.#unsaved !== undefined) {
      const state = this.#unsaved;
      this.#unsaved = undefined;
      await writeSnapshot(this.#host.disk, stateFile(this.#options), owner, state, (_path, sync) => sync());
    }
    this.#saving = undefined;
  }

  async #serve(http: HttpRequest): Promise<HttpReply> {
    const parsed = parseHttpRequest(http);
    switch (parsed.kind) {
      case 'refused':
        return formatReply(parsed.reply);
      case 'ping':
        return { status: 200, body: '{}' };
      case 'status':
        return { status: 200, body: JSON.stringify(this.#status()) };
      case 'metrics':
      case 'snapshot':
        break;
      case 'request':
        if (!isAdmin(parsed.request)) return formatReply(await this.#requests.ask(parsed.request));
        break;
    }
    return formatReply(
      errorReply('not-found', 'this store has a fixed set of nodes and does not support this command'),
    );
  }

  #status(): Record<string, unknown> {
    const { role, term, leader, applied } = this.#replica;
    const { id } = this.#options;
    return { id, role, term, leader, applied, pid: this.#host.pid, wallMs: this.#host.wall() };
  }
}

function stateFile({ dataDirectory }: { readonly dataDirectory: NodeId }): string {
  return `${dataDirectory}/state`;
}
