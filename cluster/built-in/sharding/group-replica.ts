// This node's replica of one Raft group, which can be stopped and started while its other replicas keep running.

import type { Host } from '../server/host.ts';
import type { Replica } from '../server/replica.ts';
import { errorReply, type Reply, type Request } from '../server/request.ts';
import { Server, type ServerOptions } from '../server/server.ts';
import { RegisterMap } from '../state-machine/register.ts';
import type { Group } from './bring-shard.ts';

export class GroupReplica implements Group {
  readonly #host: Host;
  readonly #options: ServerOptions;
  #server: Server;
  #isStopped = false;
  /** Serializes stops and starts, because only one server at a time may use the data directory. */
  #queue: Promise<void> = Promise.resolve();

  private constructor(host: Host, options: ServerOptions, server: Server) {
    this.#host = host;
    this.#options = options;
    this.#server = server;
  }

  static async start(host: Host, options: ServerOptions): Promise<GroupReplica> {
    return new GroupReplica(host, options, await Server.start(host, options));
  }

  async ask(request: Request): Promise<Reply> {
    if (this.#isStopped) return errorReply('no-leader', 'its replica of the group is stopped');
    return this.#server.ask(request);
  }

  register(): Pick<RegisterMap, 'content' | 'entries'> {
    return this.#server.replica?.register ?? new RegisterMap();
  }

  get running(): Replica | undefined {
    return this.#isStopped ? undefined : this.#server.replica;
  }

  status(): Record<string, unknown> {
    const { replica } = this.#server;
    return {
      ...(replica && this.#server.status(replica)),
      ...(this.#isStopped && { role: 'stopped' }),
    };
  }

  stop(): Promise<void> {
    return this.#enqueue(async () => {
      this.#isStopped = true;
      await this.#server.stop();
    });
  }

  restart(): Promise<void> {
    return this.#enqueue(async () => {
      if (!this.#isStopped) return;
      this.#server = await Server.start(this.#host, { ...this.#options, requiresData: true });
      this.#isStopped = false;
    });
  }

  #enqueue(act: () => Promise<void>): Promise<void> {
    this.#queue = this.#queue.then(act).catch((error: unknown) => this.#options.onFatal(error));
    return this.#queue;
  }
}
