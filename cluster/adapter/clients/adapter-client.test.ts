import { once } from 'node:events';
import { type AddressInfo, createServer, Socket } from 'node:net';
import { Response as PackageResponse } from 'undici';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Call } from '../../../checkers/history/operation.ts';
import { realTime } from '../../../harness/core/time/run-time.ts';
import type { Store, StoreNode } from '../adapter.ts';
import { openStoreClient } from './adapter-client.ts';
import { valueOf } from './call-results.ts';

const address = '127.0.0.1:1';
const ports = { client: address, peer: address };
const at: StoreNode = {
  settings: {},
  mark: () => () => {},
  name: 'n1',
  node: 'n1',
  number: 1,
  host: '127.0.0.1',
  port: 1,
  url: `http://${address}`,
  ports,
  listen: ports,
  peers: [],
  allNodes: [],
  role: '',
  roles: {},
  nodes: [{ ...ports, name: 'n1' }],
  data: '/data',
  isNew: false,
  rejoins: false,
  version: '',
  advertise: { client: '', peer: '' },
  reach: () => ({ host: '127.0.0.1', port: 1, url: `http://${address}` }),
  run: () => Promise.resolve(''),
};
const read: Call = { f: 'read', key: 'k' };
const write: Call = { f: 'write', key: 'k', value: 1 };
const cas: Call = { f: 'cas', key: 'k', value: [1, 2] };

async function outcome(call: Call, answer: () => unknown) {
  const does = async () => answer();
  const store = {
    name: 's',
    start: () => ['s'],
    connect: () => at,
    read: does,
    write: does,
    cas: does,
  } as Store;
  const client = await openStoreClient(store, at, realTime, new AbortController().signal);
  return client.invoke(call, new AbortController().signal);
}

const throws = (error: unknown) => () => {
  throw error;
};

describe("what a store's functions return and throw", () => {
  it('a write is acknowledged unless the result says no; then it is info', async () => {
    expect(await outcome(write, () => undefined)).toEqual({ type: 'ok' });
    expect(await outcome(write, () => new Response(null, { status: 204 }))).toEqual({ type: 'ok' });
    expect(await outcome(write, () => new Response('', { status: 503 }))).toMatchObject({ type: 'info' });
    expect(await outcome(write, () => new PackageResponse('', { status: 503 }))).toMatchObject({
      type: 'info',
    });
    expect(await outcome(write, () => false)).toMatchObject({ type: 'info' });
  });

  it('an error makes a write info and a read fail', async () => {
    expect(await outcome(write, throws(new Error('reset')))).toMatchObject({ type: 'info' });
    expect(await outcome(cas, throws('a text'))).toMatchObject({ type: 'info' });
    expect(await outcome(read, throws(new Error('reset')))).toMatchObject({ type: 'fail' });
  });

  it('a refused second request does not make a write definite', async () => {
    const error = Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' });
    for (const thrown of [
      error,
      new TypeError('fetch failed', { cause: error }),
      new AggregateError([error]),
    ])
      expect(await outcome(write, throws(thrown))).toMatchObject({ type: 'info' });
  });

  it('an error with definite: true is fail', async () => {
    const definite = Object.assign(new Error('no leader'), { definite: true });
    expect(await outcome(write, throws(definite))).toMatchObject({
      type: 'fail',
      error: { code: 'refused', message: 'no leader' },
    });
  });

  it('an error spends the connection, other results do not', async () => {
    let isClosed = false;
    const answer = () => {
      if (isClosed) throw new Error('closed');
    };
    const store = {
      name: 's',
      start: () => ['s'],
      connect: () => at,
      read: answer,
      write: () => false,
    } as Store;
    const client = await openStoreClient(store, at, realTime, new AbortController().signal);
    await client.invoke(read, new AbortController().signal);
    expect(client.isSpent).toBe(false);
    isClosed = true;
    await client.invoke(read, new AbortController().signal);
    expect(client.isSpent).toBe(true);
  });

  it('a node that has refused a call is not looked for again, but one that has not answered is', async () => {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    let message = 'not the leader';
    const refuse = () => Promise.reject(Object.assign(new Error(message), { definite: true }));
    const store: Store = { name: 's', start: () => ['s'], read: refuse, write: refuse };
    const client = await openStoreClient(store, { ...at, port }, realTime, new AbortController().signal);
    await client.invoke(write, new AbortController().signal);
    expect(client.isSpent).toBe(false);
    message = 'connect ECONNREFUSED 127.0.0.1:1';
    await client.invoke(write, new AbortController().signal);
    expect(client.isSpent).toBe(true);
    server.close();
  });

  it('opening a client fails if nothing listens', async () => {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const store: Store = { name: 's', start: () => ['s'], read: () => 1, write: () => undefined };
    const open = () => openStoreClient(store, { ...at, port }, realTime, new AbortController().signal);
    await open();
    server.close();
    await once(server, 'close');
    await expect(open()).rejects.toThrow(`nothing is listening on 127.0.0.1:${port}`);
  });

  it('opening a client fails if a proxy closes the connection', async () => {
    // The proxy runs in this process, so a short stall would keep it from closing in time.
    const timeout = vi.spyOn(Socket.prototype, 'setTimeout').mockReturnThis();
    onTestFinished(() => timeout.mockRestore());
    const proxy = createServer((socket) => socket.end()).listen(0, '127.0.0.1');
    await once(proxy, 'listening');
    const { port } = proxy.address() as AddressInfo;
    const store: Store = { name: 's', start: () => ['s'], read: () => 1, write: () => undefined };
    await expect(
      openStoreClient(store, { ...at, port }, realTime, new AbortController().signal),
    ).rejects.toThrow(`nothing is listening on 127.0.0.1:${port}`);
    proxy.close();
  });

  it('a cas needs true or false', async () => {
    expect(await outcome(cas, () => true)).toEqual({ type: 'ok' });
    expect(await outcome(cas, () => false)).toMatchObject({ type: 'fail', error: { code: 'cas-mismatch' } });
    for (const answer of [undefined, new Response('')])
      expect(await outcome(cas, () => answer)).toMatchObject({
        type: 'info',
        error: {
          code: 'client-mistake',
          message: expect.stringMatching(/^cas returned .*; expected true or false/),
        },
      });
  });

  it.each<[string, Call, () => unknown]>([
    ['returned a Response, which is not a JSON value', read, () => new Response('7')],
    ['add the missing `await`', write, () => [Promise.resolve()]],
    ['add the missing `await`', read, () => ({ value: Promise.resolve(7) })],
    ['returned a function', write, () => () => 7],
    ['is not defined (adapter-client.test.ts:', read, throws(new ReferenceError('dta is not defined'))],
    ['reading', write, () => (Object({}) as { a: { b: 1 } }).a.b],
  ])('a bug in the code of the user is called one: %s', async (message, call, answer) => {
    expect(await outcome(call, answer)).toMatchObject({
      type: call === read ? 'fail' : 'info',
      error: { code: 'client-mistake', message: expect.stringContaining(message) },
    });
  });

  it('an object is no value of a register to which numbers are written', async () => {
    const store: Store = {
      name: 's',
      start: () => ['s'],
      connect: () => at,
      read: () => ({ error: 'no leader' }),
      write: () => undefined,
    };
    const { signal } = new AbortController();
    const client = await openStoreClient(store, at, realTime, signal);
    await client.invoke(write, signal);
    expect(await client.invoke(read, signal)).toMatchObject({
      type: 'fail',
      error: {
        code: 'client-mistake',
        message: expect.stringMatching(/"no leader".*; it must return a single value$/),
      },
    });
    await client.invoke({ ...write, value: { name: 'a' } }, signal);
    expect(await client.invoke(read, signal)).toMatchObject({ type: 'ok' });
  });

  it('a custom workload may read an object that it has not written', async () => {
    expect(await outcome(read, () => ({ name: 'a' }))).toEqual({ type: 'ok', value: { name: 'a' } });
  });

  it('an error that was returned counts as thrown', async () => {
    expect(await outcome(write, () => new Error('reset'))).toMatchObject({
      type: 'info',
      error: { code: 'store-error', message: 'reset' },
    });
  });

  it("calls use the client's own connection, which is closed with it", async () => {
    const seen: unknown[] = [];
    const store: Store<{ to: string }> = {
      name: 's',
      start: () => ['s'],
      connect: ({ node }) => ({ to: node }),
      disconnect: (connection) => seen.push('ended', connection),
      read: (connection, key) => `${connection.to} has ${key}`,
      write: () => undefined,
    };
    const client = await openStoreClient(store, at, realTime, new AbortController().signal);
    expect(await client.invoke(read, new AbortController().signal)).toEqual({
      type: 'ok',
      value: 'n1 has k',
    });
    await client.close();
    expect(seen).toEqual(['ended', { to: 'n1' }]);
  });

  it('reads return values, numbers as text, or nothing', () => {
    expect([7, '7', '-7', 'x', [1]].map((answer) => valueOf(answer))).toEqual(
      [7, 7, -7, 'x', [1]].map((value) => ({ value })),
    );
    expect([undefined, null].map((answer) => valueOf(answer))).toEqual([{}, {}]);
    expect([7n, Buffer.from('7')].map((answer) => valueOf(answer))).toEqual([{ value: 7 }, { value: 7 }]);
    const noValues = [new Response('7'), Number.NaN, () => 7, Symbol('x')];
    for (const answer of noValues) expect(() => valueOf(answer)).toThrow(/not a JSON value/);
  });
});

describe("a register's delete", () => {
  async function outcomeOfDelete(fields: Partial<Store>) {
    const store = { name: 's', start: () => ['s'], connect: () => at, ...fields };
    const { signal } = new AbortController();
    return (await openStoreClient(store, at, realTime, signal)).invoke({ f: 'delete', key: 'k' }, signal);
  }

  it.each([undefined, true, 1, { revision: 7 }, new Response('')])(
    'is acknowledged by %o',
    async (answer) => {
      expect(await outcomeOfDelete({ delete: () => answer })).toEqual({ type: 'ok' });
    },
  );

  it.each([false, { success: false }, new Response('', { status: 500 })])(
    'is in doubt after %o',
    async (answer) => {
      expect(await outcomeOfDelete({ delete: () => answer })).toMatchObject({ type: 'info' });
    },
  );

  it('keeps its result if only a custom workload uses it', async () => {
    const objects = { register: { delete: () => false } };
    expect(await outcomeOfDelete({ objects })).toEqual({ type: 'ok', value: false });
  });
});

describe("a call that only the user's checker understands", () => {
  async function outcomeOfOwn(f: string, answer: unknown) {
    const store = {
      name: 's',
      start: () => ['s'],
      connect: () => at,
      objects: { own: { [f]: () => answer } },
    };
    const { signal } = new AbortController();
    const client = await openStoreClient(store, at, realTime, signal, 'own', { isOwnCall: () => true });
    return client.invoke({ f, key: 'k', value: 1 }, signal);
  }

  it.each([
    ['take', false],
    ['take', { success: false }],
    ['acquire', false],
    ['cas', false],
    ['cas', true],
  ])('%s has the result %o', async (f, value) => {
    expect(await outcomeOfOwn(f, value)).toEqual({ type: 'ok', value });
  });

  it('is in doubt after an HTTP error', async () => {
    expect(await outcomeOfOwn('take', new Response('', { status: 500 }))).toMatchObject({ type: 'info' });
  });
});
