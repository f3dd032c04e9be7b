// One process with a node of every Raft group. The groups share its addresses, its disk and its client API:
//
//   /registers/KEY and its paths, /status, /ping      as for one group
//   POST /sessions                                    → {"session": n}
//   GET  /shards                                      → {"groups": [0, 1, …]}, the group of each shard
//   POST /shards        {"shard": n, "to": GROUP}     → {"moved": true}
//   POST /groups        {"stop": GROUP}               → {"stopped": true}; this node's replica of the group
//   POST /groups        {"start": GROUP}              → {"started": true}

import * as v from 'valibot';
import type { Host, HttpReply, HttpRequest, Listener } from '../server/host.ts';
import { formatReply, parseHttpRequest } from '../server/http/api.ts';
import { maxBodyBytes } from '../server/http/request-body.ts';
import type { Replica } from '../server/replica.ts';
import { errorReply, type Reply, type Request } from '../server/request.ts';
import type { ServerOptions } from '../server/server.ts';
import { GroupReplica } from './group-replica.ts';
import { isKeyRequest } from './guarded-request.ts';
import { isSessionRequest } from './session-request.ts';
import { ShardRouter } from './shard-router.ts';
import { reservedPrefix, shardCount } from './shards.ts';
import { SharedPort } from './shared-port.ts';

export class ShardedNode {
  readonly #replicas: readonly GroupReplica[];
  readonly #router: ShardRouter;
  readonly #clients: Listener;

  private constructor(replicas: readonly GroupReplica[], router: ShardRouter, clients: Listener) {
    this.#replicas = replicas;
    this.#router = router;
    this.#clients = clients;
  }

  /** Resolves when the nodes of all groups are ready. */
  static async start(host: Host, options: ServerOptions, groups: number): Promise<ShardedNode> {
    const port = new SharedPort(host);
    let node: ShardedNode | undefined;
    const clients = await host.network.serve(options.listenClient, { maxBodyBytes }, async (request) =>
      node === undefined ? formatReply(errorReply('starting')) : node.#serve(request),
    );
    const start = (group: number) =>
      GroupReplica.start(hostOf(group, host, port), {
        ...options,
        cluster: `${options.cluster} group ${group}`,
        dataDirectory: `${options.dataDirectory}/group-${group}`,
      });
    const others = await Promise.all(Array.from({ length: groups - 1 }, (_, i) => start(i + 1)));
    // Start group 0 last, so that an observer sees its first steps.
    const replicas = [await start(0), ...others];
    const router = new ShardRouter(replicas, host.clock, options.serverRules.sharding);
    node = new ShardedNode(replicas, router, clients);
    return node;
  }

  /** The replica of the first group, for observers such as the simulator. */
  get replica(): Replica | undefined {
    return this.#replicas[0]?.running;
  }

  async stop(): Promise<void> {
    await Promise.all(this.#replicas.map((replica) => replica.stop()));
    await this.#clients.close();
  }

  async #serve(http: HttpRequest): Promise<HttpReply> {
    if (http.path === '/shards') return this.#serveShards(http);
    if (http.path === '/groups') return this.#serveGroups(http);
    const parsed = parseHttpRequest(http);
    if (parsed.kind === 'refused') return formatReply(parsed.reply);
    if (parsed.kind === 'ping') return { status: 200, body: '{}' };
    if (parsed.kind === 'status') return { status: 200, body: JSON.stringify(this.#status()) };
    return formatReply(
      parsed.kind === 'request'
        ? await this.#answer(parsed.request)
        : errorReply('not-found', `a multi-group node does not serve ${http.path}`),
    );
  }

  async #answer(request: Request): Promise<Reply> {
    if (request.op === 'open-session') return this.#router.openSession();
    const isOnce = isSessionRequest(request);
    if (!isOnce && !isKeyRequest(request))
      return errorReply(
        'not-found',
        'a multi-group node serves only /registers, /sessions, /shards and /groups',
      );
    if ((isOnce ? request.command : request).key.startsWith(reservedPrefix))
      return errorReply('bad-request', 'a key cannot begin with a NUL character');
    return isOnce ? this.#router.askOnce(request) : this.#router.ask(request);
  }

  /** The status of the first group, with a summary of every group. */
  #status(): Record<string, unknown> {
    const [first, ...others] = this.#replicas.map((replica) => replica.status());
    const groups = [first, ...others].map((status) => ({
      role: status?.['role'],
      term: status?.['term'],
      logOnDisk: status?.['logOnDisk'],
    }));
    return { ...first, groups };
  }

  async #serveShards({ method, body }: HttpRequest): Promise<HttpReply> {
    const groups = this.#router.groupsByShard;
    if (method === 'GET') return { status: 200, body: JSON.stringify({ groups }) };
    if (method !== 'POST') return formatReply(errorReply('method-not-allowed', 'allowed: GET, POST'));
    const move = v.safeParse(moveShape, jsonOf(body));
    if (!move.success || move.output.to >= this.#replicas.length) {
      const allowed = `the body must be {"shard": 0 to ${shardCount - 1}, "to": 0 to ${this.#replicas.length - 1}}`;
      return formatReply(errorReply('bad-request', allowed));
    }
    const failure = await this.#router.move(move.output.shard, move.output.to);
    return failure === undefined ? { status: 200, body: '{"moved":true}' } : formatReply(failure);
  }

  async #serveGroups({ method, body }: HttpRequest): Promise<HttpReply> {
    if (method !== 'POST') return formatReply(errorReply('method-not-allowed', 'allowed: POST'));
    const command = v.safeParse(groupCommandShape, jsonOf(body));
    const stops = command.success && 'stop' in command.output;
    const replica = command.success ? this.#replicas[Object.values(command.output)[0] ?? -1] : undefined;
    if (replica === undefined) {
      const allowed = `the body must be {"stop": GROUP} or {"start": GROUP}, from 0 to ${this.#replicas.length - 1}`;
      return formatReply(errorReply('bad-request', allowed));
    }
    await (stops ? replica.stop() : replica.restart());
    return { status: 200, body: JSON.stringify(stops ? { stopped: true } : { started: true }) };
  }
}

const count = v.pipe(v.number(), v.integer(), v.minValue(0));
const moveShape = v.strictObject({ shard: v.pipe(count, v.maxValue(shardCount - 1)), to: count });
const groupCommandShape = v.union([v.strictObject({ stop: count }), v.strictObject({ start: count })]);

function jsonOf(body: Buffer): unknown {
  try {
    return JSON.parse(body.toString());
  } catch {
    return undefined;
  }
}

/** The host of one group: it shares the address for peers, and serves no clients. */
function hostOf(group: number, host: Host, port: SharedPort): Host {
  return {
    ...host,
    log: (line) => host.log(`group ${group}: ${line}`),
    network: {
      listen: (address, accept) => port.listen(group, address, accept),
      connect: (address, events) => port.connect(group, address, events),
      serve: async () => ({ close: async () => {} }),
    },
  };
}
