// TCP and HTTP on this machine.

import { createServer as createHttpServer, type IncomingMessage, type ServerResponse } from 'node:http';
import {
  createServer as createTcpServer,
  type Socket,
  type Server as TcpServer,
  connect as tcpConnect,
} from 'node:net';
import type { Address } from '../../../../harness/core/environment.ts';
import type { Connection, ConnectionEvents, HostNetwork, HttpReply, HttpRequest, Listener } from '../host.ts';

/** On shutdown, clients that are still connected after this long are disconnected. */
const closeTimeoutMs = 1_000;

export const realNetwork: HostNetwork = {
  async listen(address, accept) {
    const sockets = new Set<Socket>();
    const server = createTcpServer({ noDelay: true }, (socket) => {
      sockets.add(socket);
      const connection = connectionOf(socket);
      attach(socket, accept(connection));
      socket.on('close', () => sockets.delete(socket));
    });
    await bind(server, address);
    return {
      async close() {
        const closed = closeServer(server);
        for (const socket of sockets) socket.destroy();
        await closed;
      },
    };
  },

  connect({ host, port }, events) {
    const socket = tcpConnect({ host, port, noDelay: true });
    socket.on('connect', () => events.onOpen());
    attach(socket, events);
    return connectionOf(socket);
  },

  async serve(address, { maxBodyBytes }, handler): Promise<Listener> {
    let isClosing = false;
    const server = createHttpServer({ noDelay: true }, (request, response) => {
      void (async () => {
        const body = await readBody(request, maxBodyBytes);
        if (body === undefined) return;
        const reply = await handler({ method: request.method ?? '', path: request.url ?? '', ...body });
        // After a body that was too large, the start of the next request is unknown.
        if (isClosing || body.tooLarge) response.setHeader('Connection', 'close');
        respond(response, reply);
      })();
    });
    await bind(server, address);
    return {
      async close() {
        isClosing = true;
        const closed = closeServer(server);
        server.closeIdleConnections();
        const forceClose = setTimeout(() => server.closeAllConnections(), closeTimeoutMs);
        await closed;
        clearTimeout(forceClose);
      },
    };
  },
};

function connectionOf(socket: Socket): Connection {
  return {
    write(bytes) {
      if (socket.writable) socket.write(bytes);
    },
    get backlog() {
      return socket.writableLength;
    },
    destroy() {
      socket.destroy();
    },
  };
}

function attach(socket: Socket, events: ConnectionEvents): void {
  let reason = 'closed';
  socket.on('data', (bytes: Buffer) => events.onData(bytes));
  socket.on('error', (error) => {
    reason = error.message;
  });
  socket.on('close', () => events.onClose(reason));
}

function bind(server: TcpServer, { host, port }: Address): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, host, () => {
      server.off('error', reject);
      resolve();
    });
  });
}

function closeServer(server: TcpServer): Promise<void> {
  return new Promise((resolve) => {
    server.close(() => resolve());
  });
}

function respond(response: ServerResponse, { status, body, isText }: HttpReply): void {
  response.writeHead(status, {
    'Content-Type': isText === true ? 'text/plain; version=0.0.4; charset=utf-8' : 'application/json',
    'Content-Length': Buffer.byteLength(body),
  });
  response.end(body);
}

/** `undefined` if the client disconnected during its request. */
function readBody(
  request: IncomingMessage,
  maxBodyBytes: number,
): Promise<Pick<HttpRequest, 'body' | 'tooLarge'> | undefined> {
  // Fast path: most requests have no body.
  const { 'content-length': length, 'transfer-encoding': encoding } = request.headers;
  if ((length === undefined || length === '0') && encoding === undefined) {
    request.resume();
    return Promise.resolve({ body: Buffer.alloc(0), tooLarge: false });
  }
  return new Promise((resolve) => {
    const chunks: Buffer[] = [];
    let size = 0;
    request.on('data', (chunk: Buffer) => {
      size += chunk.length;
      if (size <= maxBodyBytes) chunks.push(chunk);
      else resolve({ body: Buffer.alloc(0), tooLarge: true });
    });
    request.on('end', () => resolve({ body: Buffer.concat(chunks), tooLarge: false }));
    request.on('error', () => resolve(undefined));
    request.on('close', () => resolve(undefined));
  });
}
