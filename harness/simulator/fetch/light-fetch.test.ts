// Each case is made with Node's `fetch` and with ours: servers and clients must see the same.

import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { Agent, getGlobalDispatcher, setGlobalDispatcher } from 'undici';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { lightFetch } from './light-fetch.ts';

const ok = (body: string, headers = '') =>
  `HTTP/1.1 200 OK\r\n${headers}Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`;
const chunked = 'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n';
const close = Symbol('close');

type Reply = string | readonly (string | Buffer | typeof close)[];
type Use = (fetcher: typeof fetch, url: string) => Promise<unknown>;

/** Answers the requests with these replies, in their order. */
async function serve(...replies: readonly Reply[]) {
  const requests: { line?: string | undefined; headers: string[]; body: string }[] = [];
  const sockets: Socket[] = [];
  const server = createServer((socket) => {
    sockets.push(socket);
    let text = '';
    socket.on('error', () => {});
    socket.on('data', (bytes) => {
      text += bytes.toString('latin1');
      const [head = '', body] = text.split('\r\n\r\n');
      if (body === undefined || body.length < Number(/content-length: (\d+)/.exec(head)?.[1] ?? 0)) return;
      text = '';
      const [line, ...headers] = head.replace(/127\.0\.0\.1:\d+/, 'HOST').split('\r\n');
      requests.push({ line, headers: headers.map((each) => each.toLowerCase()).toSorted(), body });
      for (const part of [replies[requests.length - 1] ?? []].flat())
        if (part === close) socket.end();
        else socket.write(part);
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests, sockets, server };
}

const errorOf = ({ name, message, cause }: Error) => ({ name, message, code: Object(cause).code });

/** Returns what both have seen, and how many requests were left to Node.js. */
async function compare(replies: readonly Reply[], use: Use) {
  const nodeFetch = vi.fn(fetch);
  const seen = [];
  for (const fetcher of [fetch, lightFetch(nodeFetch)]) {
    const { url, requests } = await serve(...replies);
    seen.push({ result: await use(fetcher, url).catch(errorOf), requests });
  }
  expect(seen[1]).toEqual(seen[0]);
  return { ...seen[1], leftToNode: nodeFetch.mock.calls.length };
}

const whole =
  (init?: RequestInit): Use =>
  async (fetcher, url) => {
    const reply = await fetcher(`${url}/a b?c=ä#d`, init);
    const { status, statusText, ok: isOk, redirected, type } = reply;
    const facts = { status, statusText, isOk, redirected, type, url: reply.url.slice(url.length) };
    return { ...facts, headers: [...reply.headers], is: reply instanceof Response, text: await reply.text() };
  };

describe('lightFetch', () => {
  it.each<[RequestInit | undefined]>([
    [undefined],
    [{ method: 'PUT', body: 'grün' }],
    [{ method: 'POST' }],
    [{ method: 'DELETE' }],
    [{ method: 'PATCH', body: Buffer.from([0, 255]) }],
    [{ method: 'POST', body: '{}', headers: { 'Content-Type': 'application/json', Accept: ' text/x ' } }],
  ])('sends %j itself', async (init) => {
    const { result, leftToNode } = await compare([ok('7')], whole(init));
    expect({ result, leftToNode }).toMatchObject({ result: { text: '7' }, leftToNode: 0 });
  });

  it.each<[RequestInit]>([
    [{ method: 'HEAD' }],
    [{ method: 'GET', body: 'x' }],
    [{ redirect: 'manual' }],
    [{ headers: [['a', 'b']] }],
    [{ headers: { a: 'b\r\nc: d' } }],
    [{ headers: { connection: 'close' } }],
    [{ method: 'POST', body: new URLSearchParams('a=b') }],
  ])('leaves %j to Node.js', async (init) => {
    expect((await compare([ok('')], whole(init))).leftToNode).toBe(1);
  });

  const zipped = gzipSync('small');
  it.each<[string, Reply, string]>([
    ['an error', 'HTTP/1.1 503 No leader\r\nA: 1\r\nA:2\r\nContent-Length: 2\r\n\r\nno', 'no'],
    ['no content', 'HTTP/1.1 204 No Content\r\n\r\n', ''],
    ['chunks', `${chunked}2;x=y\r\nab\r\nA\r\n0123456789\r\n0\r\nT: 1\r\n\r\n`, 'ab0123456789'],
    ['a body until the end', ['HTTP/1.0 200 OK\r\n\r\nall', close], 'all'],
    ['a byte order mark', ok('\ufeffä'), 'ä'],
    ['a long body', ok('x'.repeat(300_000)), 'x'.repeat(300_000)],
    [
      'gzip',
      [`HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\nContent-Length: ${zipped.length}\r\n\r\n`, zipped],
      'small',
    ],
  ])('reads %s', async (_, reply, text) => {
    expect((await compare([reply], whole())).result).toMatchObject({ text });
  });

  it.each<[string, Reply, string]>([
    ['before the response', [close], 'fetch failed'],
    ['in its body', [ok('1234').slice(0, -1), close], 'terminated'],
    ['between its chunks', [`${chunked}1\r\na\r\n`, close], 'terminated'],
  ])('fails if the connection ends %s, and does not ask again', async (_, reply, message) => {
    const { result, requests } = await compare([reply, ok('')], whole({ method: 'PUT', body: '1' }));
    expect(result).toEqual({ name: 'TypeError', message, code: 'UND_ERR_SOCKET' });
    expect(requests).toHaveLength(1);
  });

  it('says that a connection was refused', async () => {
    const { url, server } = await serve();
    await once(server.close(), 'close');
    const error = await lightFetch(fetch)(url).catch(errorOf);
    expect(error).toEqual({ name: 'TypeError', message: 'fetch failed', code: 'ECONNREFUSED' });
  });

  it.each([301, 302, 303, 307, 308])('follows a redirection with %i', async (status) => {
    const moved = `HTTP/1.1 ${status} Moved\r\nLocation: /leader\r\nContent-Length: 0\r\n\r\n`;
    for (const method of ['POST', 'PUT']) {
      const { result } = await compare([moved, ok('7')], whole({ method, body: '1' }));
      expect(result).toMatchObject({ redirected: true, url: '/leader', text: '7' });
    }
  });

  it('keeps a password from another server', async () => {
    const other = await serve(ok(''), ok(''));
    const moved = `HTTP/1.1 307 Moved\r\nLocation: ${other.url}\r\nContent-Length: 0\r\n\r\n`;
    await compare(
      [moved],
      async (fetcher, url) => (await fetcher(url, { headers: { Authorization: 'x' } })).ok,
    );
    expect(other.requests[1]).toEqual(other.requests[0]);
    expect(other.requests[1]?.headers.join()).not.toContain('authorization');
  });

  it.each<[string, (reply: Response) => Promise<unknown>]>([
    ['json', (reply) => reply.json()],
    ['arrayBuffer', async (reply) => [...new Uint8Array(await reply.arrayBuffer())]],
    ['textStream', async (reply) => (await Array.fromAsync(reply.textStream())).join('')],
    ['blob', async (reply) => (await reply.blob()).text()],
    ['clone', async (reply) => [await reply.clone().text(), reply.bodyUsed, await reply.text()]],
    ['a second read', async (reply) => [await reply.text(), await reply.text().catch(({ name }) => name)]],
  ])('gives the same for %s', async (_, read) => {
    const { result } = await compare([ok('[1]')], async (fetcher, url) => read(await fetcher(url)));
    expect(result).not.toHaveProperty('message');
  });

  it('hands on a body that does not end, until the signal aborts', async () => {
    const { result } = await compare([`${chunked}2\r\nab\r\n`], async (fetcher, url) => {
      const controller = new AbortController();
      const reader = (await fetcher(url, { signal: controller.signal })).body!.getReader();
      const { value } = await reader.read();
      controller.abort(new Error('late'));
      return [Buffer.from(value).toString(), await reader.read().catch(({ message }) => message)];
    });
    expect(result).toEqual(['ab', 'late']);
  });

  it('uses a connection again, also if the body was not read, but not after a request was given up', async () => {
    const { url, requests, sockets } = await serve(ok('1'), '', ok('3'));
    const light = lightFetch(fetch);
    await light(url);
    // A connection becomes free in the next turn of the event loop.
    await setImmediate();
    const controller = new AbortController();
    const late = light(url, { signal: controller.signal });
    await expect.poll(() => requests.length).toBe(2);
    expect(sockets).toHaveLength(1);
    controller.abort(new Error('late'));
    await expect(late).rejects.toThrow('late');
    sockets[0]?.write(ok('2'));
    expect(await (await light(url)).text()).toBe('3');
    await expect(light(url, { signal: controller.signal })).rejects.toThrow('late');
    expect(requests).toHaveLength(3);
  });

  it('leaves all requests to Node.js if the store has set a dispatcher', async () => {
    const { url } = await serve(ok(''));
    const nodeFetch = vi.fn(async () => new Response());
    const light = lightFetch(nodeFetch);
    const defaults = getGlobalDispatcher();
    onTestFinished(() => setGlobalDispatcher(defaults));
    setGlobalDispatcher(new Agent());
    await light(url);
    expect(nodeFetch).toHaveBeenCalledOnce();
  });
});
