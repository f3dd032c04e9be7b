import { describe, expect, it, onTestFinished } from 'vitest';
import type { Call } from '../../../checkers/history/operation.ts';
import type { Node } from '../../../harness/core/environment.ts';
import { storeSystem } from '../store-system.ts';

const names = ['n1', 'n2', 'n3'];
const nodes = names.map(
  (name, i) =>
    ({
      name,
      endpoint: () => ({ host: '127.0.0.1', port: 7001 + i }),
      peer: (other: string) => ({ host: `${other}.internal`, port: 6000 }),
    }) as unknown as Node,
);
const read: Call = { f: 'read', key: 'k' };

/** Makes one call through a client that is assigned to n1. */
async function invoke(parts: object, call = read) {
  const system = storeSystem({ name: 's', start: () => ['s'], ...parts });
  system.adopt(nodes);
  const { signal } = new AbortController();
  const client = await system.openClient(nodes[0] as Node, signal, 'register');
  onTestFinished(() => client.close());
  return client.invoke(call, signal);
}

function reporting(servedBy: unknown) {
  return {
    connect: () => ({ servedBy }),
    read: () => 4,
    write: () => undefined,
    cas: () => false,
    answeredBy: (connection: { readonly servedBy: unknown }) => connection.servedBy,
  };
}

describe('answeredBy', () => {
  it.each(['n2', '127.0.0.1:7002', 'n2.internal:6000', 'http://127.0.0.1:7002/k'])(
    'resolves %s to a node name',
    async (reported) => {
      expect(await invoke(reporting(reported))).toEqual({ type: 'ok', value: 4, node: 'n2' });
    },
  );

  it.each([undefined, null])('keeps the assigned node for %s', async (reported) => {
    expect(await invoke(reporting(reported))).toEqual({ type: 'ok', value: 4 });
  });

  it('applies to a cas that did not match, and to clients that follow the leader', async () => {
    const cas: Call = { f: 'cas', key: 'k', value: [1, 2] };
    expect(await invoke(reporting('n3'), cas)).toMatchObject({ type: 'fail', node: 'n3' });
    expect(await invoke({ ...reporting('n3'), clientsFollowLeader: true })).toMatchObject({ node: 'n3' });
  });

  it.each([
    ['n9', 'n9'],
    [2, '2'],
    [Promise.resolve('n2'), 'a Promise'],
  ])('reports %s as an adapter error', async (reported, shown) => {
    const outcome = await invoke(reporting(reported), { f: 'write', key: 'k', value: 1 });
    const message = expect.stringContaining(`reported as ${shown}; expected a node name (n1, n2, n3)`);
    expect(outcome).toMatchObject({ type: 'info', error: { code: 'client-mistake', message } });
  });
});

it('a client process names the node in its reply', async () => {
  const script = `process.stdin.on('data', () => console.log('{"type":"ok","value":4,"node":"n3"}'))`;
  const outcome = await invoke({ client: () => [process.execPath, '-e', script] });
  expect(outcome).toEqual({ type: 'ok', value: 4, node: 'n3' });
});
