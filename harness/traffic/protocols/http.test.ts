import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { Agent, createServer, type RequestOptions, request } from 'node:http';
import { type AddressInfo, connect, createServer as createTcpServer, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { gzipSync } from 'node:zlib';
import { WebSocket } from 'undici';
import { describe, expect, test } from 'vitest';
import { type Conversation, readConversation, testDecoderProperties } from '../conversation.fixture.ts';
import { callee, caller, messagesOf } from './recorded.fixture.ts';

const host = '127.0.0.1';

function testServer() {
  const server = createServer(({ url, method }, response) => {
    if (url === '/empty') response.writeHead(204).end();
    else if (url === '/gzip')
      response.writeHead(200, { 'content-encoding': 'gzip' }).end(gzipSync('{"a":1}'));
    else if (url === '/stream') response.write('{"event":1}\n{"eve', () => response.end('nt":2}\n'));
    else response.writeHead(200, { 'content-length': 11 }).end(method === 'HEAD' ? undefined : '{"ok":true}');
  });
  server.on('connect', (_, socket) =>
    socket.write('HTTP/1.0 200 Connected\r\n\r\n', () => socket.pipe(socket)),
  );
  server.on('upgrade', ({ headers }, socket) => {
    const key = `${headers['sec-websocket-key']}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`;
    const accept = createHash('sha1').update(key).digest('base64');
    socket.write(
      `HTTP/1.1 101 OK\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: ${accept}\r\n\r\n`,
    );
    // One message in two fragments, with a pong between them.
    socket.once('data', () => socket.write('\x01\x05{"ok"\x8a\0\x80\x03:1}', 'latin1'));
  });
  return server;
}

/** The bytes between Node.js's own client and server. */
async function record(talk: (port: number) => Promise<unknown>): Promise<Conversation> {
  const turns: Conversation[number][] = [];
  const sockets: Socket[] = [];
  const server = testServer().listen(0, host);
  server.on('connection', (socket) => sockets.push(socket.on('error', () => {})));
  const proxy = createTcpServer((near) => {
    const far = connect((server.address() as AddressInfo).port, host);
    near.on('data', (bytes: Buffer) => turns.push(['caller', bytes])).pipe(far);
    far.on('data', (bytes: Buffer) => turns.push(['callee', bytes])).pipe(near);
    for (const socket of [near, far]) sockets.push(socket.on('error', () => {}));
  }).listen(0, host);
  await Promise.all([once(server, 'listening'), once(proxy, 'listening')]);
  await talk((proxy.address() as AddressInfo).port);
  for (const socket of sockets) socket.destroy();
  server.close();
  proxy.close();
  return turns;
}

function recordCalls(...calls: readonly (RequestOptions & { body?: string })[]): Promise<Conversation> {
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  return record(async (port) => {
    for (const { body, ...options } of calls) {
      const [response] = await once(request({ host, port, agent, ...options }).end(body), 'response');
      await once(response.resume(), 'end');
    }
  });
}

const calls = await recordCalls(
  { method: 'HEAD', path: '/health' },
  { method: 'POST', path: '/empty', body: '{"term":1}' },
  { method: 'POST', path: '/vote', body: '{"term":2}', headers: { expect: '100-continue' } },
  { path: '/stream' },
);
const tunnel = await record(async (port) => {
  const [, socket] = await once(request({ host, port, method: 'CONNECT', path: '/rpc' }).end(), 'connect');
  socket.on('error', () => {}).write('{"term":3}\n');
  await once(socket, 'data');
});
const long = { text: 'x'.repeat(300) };
const webSocket = await record(async (port) => {
  const socket = new WebSocket(`ws://${host}:${port}`);
  await once(socket, 'open');
  socket.send(JSON.stringify(long));
  await once(socket, 'message');
});

describe.each(Object.entries({ calls, tunnel, webSocket }))('%s', (_, conversation) =>
  testDecoderProperties(() => conversation),
);

test('pairs responses with requests, also after those without a body', () => {
  const summary = readConversation(calls).map(({ payload: { exchange, label, json } }) => [
    exchange?.number,
    label,
    json,
  ]);
  expect(summary).toEqual([
    [1, '/empty', { term: 1 }],
    [2, '/vote', { term: 2 }],
    [2, '', { ok: true }],
    [3, '', { event: 1 }],
    [3, '', { event: 2 }],
  ]);
});

test('reads what follows a CONNECT or an upgrade', () => {
  expect(messagesOf(tunnel)).toEqual([{ term: 3 }, { term: 3 }]);
  expect(messagesOf(webSocket)).toEqual([long, { ok: 1 }]);
});

test("accepts the bare line feeds of Go's net/rpc", () => {
  const handshake = [caller('CONNECT /_goRPC_ HTTP/1.0\n\n'), callee('HTTP/1.0 200 Connected to Go RPC\n\n')];
  expect(messagesOf([...handshake, caller('{"a":1}'), callee('{"b":2}')])).toEqual([{ a: 1 }, { b: 2 }]);
});

test('continues as HTTP after a refused upgrade', () => {
  const refused = [caller('GET / HTTP/1.1\r\nUpgrade: websocket\r\n\r\n'), callee('HTTP/1.1 204 OK\r\n\r\n')];
  expect(messagesOf([...refused, ...calls])).toEqual(messagesOf(calls));
});

test('reads a response that lasts until the connection closes', () => {
  expect(messagesOf([caller('GET / HTTP/1.0\r\n\r\n'), callee('HTTP/1.0 200 OK\r\n\r\n{"a":1}')])).toEqual([
    { a: 1 },
  ]);
});

test('names compression and TLS', async () => {
  expect(messagesOf(await recordCalls({ path: '/gzip' }))).toContain('compressed HTTP bodies');
  expect(messagesOf([...webSocket, callee('\xc1\x02ab')]).at(-1)).toBe('compressed WebSocket messages');
  const handshake = await record((port) => once(connectTls({ host, port }), 'error'));
  expect(new Set(messagesOf(handshake))).toEqual(new Set(['TLS records']));
  expect(messagesOf([caller('\x03'), ...handshake])).toContain('TLS records');
});
