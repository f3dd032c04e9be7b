import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { httpStatusBehind } from '../../../harness/core/http-responses.ts';
import { realTime } from '../../../harness/core/time/run-time.ts';
import type { Store, StoreNode } from '../adapter.ts';
import { openStoreClient } from './adapter-client.ts';
import { followingClient } from './follow-leader.ts';

const servers: Server[] = [];
afterEach(() => {
  for (const server of servers.splice(0)) server.close().closeAllConnections();
});
const neverAborted = (): AbortSignal => new AbortController().signal;
const write = { f: 'write', key: 'k', value: 1 };

/** Three nodes. Each answers with a status, and with the address of the leader if there is one in `names`. */
async function cluster(statuses: readonly number[], names?: number, object?: string) {
  const asked: string[] = [];
  const started = statuses.map(async (_, i) => {
    const server = createServer((_request, response) => {
      asked.push(`n${i + 1}`);
      const leader = names === undefined ? {} : { location: nodes[names - 1]?.url ?? '' };
      response.writeHead(statuses[i] ?? 500, leader).end();
    });
    servers.push(server);
    await new Promise<void>((done) => void server.listen(0, '127.0.0.1', done));
    return (server.address() as AddressInfo).port;
  });
  const ports = await Promise.all(started);
  const known = ports.map((port, i) => {
    const address = `127.0.0.1:${port}`;
    return { client: address, peer: address, name: `n${i + 1}` };
  });
  const nodes = ports.map(
    (port, i) =>
      ({
        name: `n${i + 1}`,
        host: '127.0.0.1',
        port,
        ports: known[i],
        url: `http://127.0.0.1:${port}`,
        nodes: known,
      }) as Partial<StoreNode> as StoreNode,
  );
  const store: Store = {
    name: 's',
    start: () => ['s'],
    clientsFollowLeader: true,
    objects: { lock: { acquire: async ({ url }, _call, signal) => (await fetch(url, { signal })).ok } },
    read: () => 0,
    async write({ url }, _key, _value, signal) {
      const reply = await fetch(url, { method: 'PUT', signal });
      if (reply.status === 409) {
        const leader = reply.headers.get('location') ?? undefined;
        throw Object.assign(new Error('not the leader'), { definite: true, leader });
      }
      return reply;
    },
  };
  const client = followingClient(nodes, (at, signal) => openStoreClient(store, at, realTime, signal, object));
  return { client, asked };
}

describe('a client that follows the leader', () => {
  it('goes to the node that the refusal names, and says who answered', async () => {
    const { client, asked } = await cluster([409, 200, 200], 3);
    const outcome = await client.invoke(write, neverAborted());
    expect(outcome).toEqual({ type: 'ok', node: 'n3' });
    expect(httpStatusBehind(outcome)).toBe(200);
    expect(asked).toEqual(['n1', 'n3']);
    expect(client.triedNodes?.()?.at(-1)).toBe('n3');
  });

  it("stays at its own node for a scenario's call", async () => {
    const { client, asked } = await cluster([409, 200, 200], 3);
    expect(await client.invokeDirectly?.(write, neverAborted())).toMatchObject({ type: 'fail' });
    expect(asked).toEqual(['n1']);
  });

  it('does not follow a refusal to a node that it must avoid, but still begins at its own', async () => {
    const { client, asked } = await cluster([409, 200, 200], 2);
    client.avoid?.((node) => node !== 'n3');
    expect(await client.invoke(write, neverAborted())).toEqual({ type: 'ok', node: 'n3' });
    expect(asked).toEqual(['n1', 'n3']);
  });

  it('without a name asks the others in turn, and then starts with the one that answered', async () => {
    const { client, asked } = await cluster([409, 409, 200]);
    expect(await client.invoke(write, neverAborted())).toMatchObject({ type: 'ok', node: 'n3' });
    expect(await client.invoke(write, neverAborted())).toMatchObject({ type: 'ok', node: 'n3' });
    expect(asked).toEqual(['n1', 'n2', 'n3', 'n1', 'n3']);
  });

  it('starts only every sixth call at its own node while that keeps refusing', async () => {
    const { client, asked } = await cluster([409, 200, 200], 3);
    for (let call = 0; call < 3 + 12; call++)
      expect(await client.invoke(write, neverAborted())).toEqual({ type: 'ok', node: 'n3' });
    expect(asked.filter((node) => node === 'n1')).toHaveLength(3 + 2);
  });

  it('still tries its own node if the leader is gone', async () => {
    const statuses = [409, 409, 200];
    const { client } = await cluster(statuses);
    for (let call = 0; call < 3; call++) await client.invoke(write, neverAborted());
    statuses.reverse();
    expect(await client.invoke(write, neverAborted())).toEqual({ type: 'ok', node: 'n1' });
  });

  it('sends no call again that may have happened', async () => {
    const { client, asked } = await cluster([503, 200, 200]);
    expect(await client.invoke(write, neverAborted())).toMatchObject({ type: 'info', node: 'n1' });
    expect(asked).toEqual(['n1']);
  });

  it('fails if every node refuses, each asked once', async () => {
    const { client, asked } = await cluster([409, 409, 409], 2);
    expect(await client.invoke(write, neverAborted())).toMatchObject({
      type: 'fail',
      error: { code: 'refused' },
    });
    expect(asked).toEqual(['n1', 'n2', 'n3']);
  });

  it("keeps each node's reason if they refuse for different ones", async () => {
    const { client } = await cluster([409, 409, 409]);
    expect(await client.invoke(write, neverAborted())).not.toHaveProperty('refusals');
    servers[1]?.close().closeAllConnections();
    await client.invoke(write, neverAborted());
    expect(await client.invoke(write, neverAborted())).toMatchObject({
      error: { message: 'not the leader' },
      refusals: {
        n1: 'not the leader',
        n2: expect.stringContaining('nothing is listening'),
        n3: 'not the leader',
      },
    });
  });

  it('takes a no for an answer: another node would not give the lock either', async () => {
    const { client, asked } = await cluster([423, 200, 200], undefined, 'lock');
    const acquire = { f: 'acquire', key: 'k', value: 'me' };
    expect(await client.invoke(acquire, neverAborted())).toMatchObject({
      type: 'fail',
      node: 'n1',
      error: { message: 'acquire returned false' },
    });
    expect(asked).toEqual(['n1']);
  });

  it('passes by a node that does not listen', async () => {
    const { client, asked } = await cluster([200, 200, 200]);
    servers[0]?.close().closeAllConnections();
    expect(await client.invoke(write, neverAborted())).toMatchObject({ type: 'ok', node: 'n2' });
    expect(asked).toEqual(['n2']);
  });
});
