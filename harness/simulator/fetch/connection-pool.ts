// Connections that carry one HTTP request at a time, and are used again. Errors have the form that Node's `fetch` gives them.

import { connect, type Socket } from 'node:net';
import { receivedBytes } from '../../core/received-bytes.ts';
import { withoutStack } from '../../core/without-stack.ts';
import { ArrivingBody, FetchError } from './buffered-response.ts';
import type { PlainRequest } from './plain-request.ts';
import { type ResponseHead, ResponseParser } from './response-parser.ts';

/** As in Node.js: less than the five seconds after which many servers close a connection. */
const idleMs = 4_000;

export interface Reply {
  readonly head: ResponseHead;
  readonly body: ArrivingBody;
}

interface Connection {
  readonly socket: Socket;
  /** Absent while it is idle. */
  exchange?: { receive(bytes: Buffer): void; closed(error: Error | undefined): void } | undefined;
}

export class ConnectionPool {
  readonly #idle = new Map<string, Connection[]>();
  readonly #buffer = Buffer.alloc(65_536);

  /** Sends the request once. Resolves when the head of the response has arrived. */
  send({ url, bytes }: PlainRequest, signal: AbortSignal | null | undefined): Promise<Reply> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const idle = this.#idleAt(url.host);
      const connection = idle.findLast(({ socket }) => socket.writable) ?? this.#open(url);
      remove(idle, connection);
      let hasHead = false;
      const leave = (isReusable: boolean): void => {
        signal?.removeEventListener('abort', abort);
        connection.exchange = undefined;
        if (isReusable) idle.push(connection);
        else connection.socket.destroy();
      };
      const fail = (error: unknown): void => {
        if (connection.exchange !== exchange) return;
        leave(false);
        body.end({ error });
        reject(error);
      };
      const abort = (): void => fail(signal?.reason);
      const broken = (cause: unknown): void =>
        fail(withoutStack(() => new FetchError(hasHead ? 'terminated' : 'fetch failed', { cause })));
      const body = new ArrivingBody(() => broken(undefined));
      const parser = new ResponseParser({
        head(head) {
          hasHead = true;
          resolve({ head, body });
        },
        data: (part) => body.add(part),
        end(isReusable) {
          leave(isReusable);
          body.end();
        },
      });
      const exchange = {
        receive(part: Buffer): void {
          try {
            parser.push(part);
          } catch (error) {
            broken(error);
          }
        },
        closed(error: Error | undefined): void {
          if (error !== undefined || !parser.close()) broken(error ?? closedError());
        },
      };
      connection.exchange = exchange;
      signal?.addEventListener('abort', abort);
      connection.socket.write(bytes);
    });
  }

  #idleAt(host: string): Connection[] {
    const idle = this.#idle.get(host) ?? [];
    this.#idle.set(host, idle);
    return idle;
  }

  #open({ host, hostname, port }: URL): Connection {
    const buffer = this.#buffer;
    const callback = (size: number): boolean => {
      if (receivedBytes.hasSubscribers) receivedBytes.publish(buffer.subarray(0, size));
      // Bytes without a request would be taken for the answer to the next one.
      if (connection.exchange === undefined) socket.destroy();
      else connection.exchange.receive(Buffer.from(buffer.subarray(0, size)));
      return true;
    };
    const socket = connect({ host: hostname, port: Number(port || 80), onread: { buffer, callback } });
    const connection: Connection = { socket };
    socket.setTimeout(idleMs).on('timeout', () => connection.exchange === undefined && socket.destroy());
    socket.on('error', (error) => connection.exchange?.closed(error));
    socket.on('close', () => {
      remove(this.#idleAt(host), connection);
      connection.exchange?.closed(undefined);
    });
    return connection;
  }
}

function remove(connections: Connection[], connection: Connection): void {
  const at = connections.indexOf(connection);
  if (at !== -1) connections.splice(at, 1);
}

function closedError(): Error {
  return Object.assign(new Error('other side closed'), { name: 'SocketError', code: 'UND_ERR_SOCKET' });
}
