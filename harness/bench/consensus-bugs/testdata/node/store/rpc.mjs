import net from 'node:net';
import { createInterface } from 'node:readline';
import { now, rpcTimeoutMs } from './timing.mjs';

function onMessage(socket, handle) {
  socket.setNoDelay(true).on('error', () => {});
  const lines = createInterface({ input: socket }).on('error', () => {});
  lines.on('line', (line) => {
    let message;
    try {
      message = JSON.parse(line);
    } catch {
      return socket.destroy();
    }
    handle(message);
  });
}

const send = (socket, message) => socket.write(`${JSON.stringify(message)}\n`);

export function splitAddress(address) {
  const colon = address.lastIndexOf(':');
  return { host: address.slice(0, colon), port: Number(address.slice(colon + 1)) };
}

/** Serves requests, and sends each reply on its request's connection. */
export function serve(address, handle) {
  const server = net.createServer((socket) =>
    onMessage(socket, async (request) => {
      const reply = await handle(request);
      if (socket.writable) send(socket, { type: `${request.type}Reply`, id: request.id, ...reply });
    }),
  );
  server.listen(splitAddress(address));
}

/** Calls one other node, over a connection that is opened on demand. */
export class Peer {
  #address;
  #connection;
  #nextId = 1;

  constructor(address) {
    this.#address = address;
  }

  /** Resolves to the reply, or to undefined after a timeout or a lost connection. */
  async call(request) {
    const connection = (this.#connection ??= this.#connect());
    const id = this.#nextId++;
    const sentAt = now();
    const { promise, resolve } = Promise.withResolvers();
    const timer = setTimeout(() => {
      if (connection.heardAt < sentAt) connection.socket.destroy();
      resolve();
    }, rpcTimeoutMs);
    connection.pending.set(id, resolve);
    send(connection.socket, { id, ...request });
    const reply = await promise;
    clearTimeout(timer);
    connection.pending.delete(id);
    return reply;
  }

  #connect() {
    const socket = net.connect(splitAddress(this.#address));
    const connection = { socket, pending: new Map(), heardAt: -Infinity };
    onMessage(socket, (reply) => {
      connection.heardAt = now();
      connection.pending.get(reply.id)?.(reply);
    });
    socket.on('close', () => {
      this.#connection = undefined;
      for (const resolve of connection.pending.values()) resolve();
    });
    return connection;
  }
}
