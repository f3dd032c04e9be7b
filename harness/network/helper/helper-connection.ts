// The controller's connection to a node's network helper, over the stream that is attached to its container.

import type { Readable, Writable } from 'node:stream';
import type { EnvironmentError } from '../../core/errors.ts';
import { RequestChannel } from '../../core/process/request-channel.ts';
import type { OwnAddresses } from '../firewall/own-namespace.ts';
import { heartbeatMs } from './heartbeat.ts';
import type { AskOf, ContainerFacts, Hello, HelperProtocol } from './protocol.ts';

interface Streams {
  readonly stdin: Writable;
  readonly stdout: Readable;
}

export class HelperConnection {
  readonly #name: string;
  readonly #channel: RequestChannel<HelperProtocol>;
  readonly #stdin: Writable;
  #hello: Hello | undefined;
  #isEnding = false;

  private constructor(node: string, { stdin, stdout }: Streams, onLost: (reason: string) => void) {
    this.#name = `${node}'s network helper`;
    this.#stdin = stdin;
    this.#channel = new RequestChannel({
      stdin,
      stdout,
      name: this.#name,
      node,
      errorPrefix: `${this.#name}: `,
      onLost: ({ message }: EnvironmentError) => {
        if (!this.#isEnding) onLost(message);
      },
    });
    const onEnd = () => this.#channel.lose('is gone: either it or the engine exited');
    for (const event of ['error', 'end', 'close']) stdout.on(event, onEnd);
  }

  /**
   * A helper that does not find the node's `addresses` in its network refuses to change that network. `onLost` is called once if
   * the helper ends unexpectedly. `container`: another container that the helper has joined. Throws EnvironmentError if it does
   * not answer.
   */
  static async open(
    node: string,
    streams: Streams,
    onLost: (reason: string) => void,
    addresses: OwnAddresses,
    container?: ContainerFacts,
  ): Promise<HelperConnection> {
    const connection = new HelperConnection(node, streams, onLost);
    const joined = container === undefined ? {} : { container };
    // Nothing else would undo what it changes on another container.
    if (container !== undefined) connection.#beat();
    connection.#hello = await connection.ask({ kind: 'hello', addresses, ...joined }, 20_000);
    return connection;
  }

  /** The addresses and capabilities that the helper found. */
  get hello(): Hello {
    if (this.#hello === undefined) throw new Error(`${this.#name} has not completed its handshake`);
    return this.#hello;
  }

  get isGone(): boolean {
    return this.#channel.lost !== undefined;
  }

  /** `extraMs` is the time that the request itself may take. Throws EnvironmentError, which names the node. */
  ask<Kind extends keyof HelperProtocol>(
    ask: AskOf<Kind>,
    extraMs = 0,
  ): Promise<HelperProtocol[Kind]['reply']> {
    return this.#channel.ask(ask, extraMs);
  }

  /** The helper undoes its changes and ends. */
  end(): void {
    this.#isEnding = true;
    this.#stdin.end();
  }

  #beat(): void {
    const timer = setInterval(() => this.#stdin.writable && this.#stdin.write('\n'), heartbeatMs).unref();
    this.#stdin.write('\n');
    this.#stdin.on('close', () => clearInterval(timer));
  }

  /** The helper removes its rules and stays when the controller ends. Throws EnvironmentError. */
  async keep(): Promise<void> {
    await this.ask({ kind: 'keep' });
    this.end();
  }
}
