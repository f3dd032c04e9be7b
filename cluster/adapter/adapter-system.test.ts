import { once } from 'node:events';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { Node } from '../../harness/core/environment.ts';
import type { System } from '../../harness/core/system.ts';
import type { Store, StoreNode } from './adapter.ts';
import { storeSystem } from './store-system.ts';

let server: Server;
let port = 0;
beforeAll(async () => {
  server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  ({ port } = server.address() as AddressInfo);
});
afterAll(() => server.close());

/** Nodes that write down what is done with them; all listen at the same port. */
function cluster(names: readonly string[]) {
  const done: string[] = [];
  const at = () => ({ host: '127.0.0.1', port });
  const nodes = names.map(
    (name) =>
      ({
        name,
        dataDirectory: `/data/${name}`,
        logFiles: [],
        listen: at,
        endpoint: at,
        peer: at,
        wipe: async () => undefined,
        run: async ({ argv }: { argv: readonly string[] }) => {
          done.push(
            `${name} runs ${argv[0] === 'sh' ? `writes ${argv.slice(-2).join(' ')}` : argv.join(' ')}`,
          );
          return 'version 1.2\n';
        },
        start: async ({ argv }: { argv: readonly string[] }) =>
          void done.push(`${name} starts ${argv.join(' ')}`),
      }) as unknown as Node,
  );
  return { done, nodes };
}

const data = new Map<string, unknown>();
const small: Store = {
  name: 'small',
  start: ({ name, isNew }) => ['store', name, String(isNew)],
  read: (_, key) => data.get(key),
  write: (_, key, value) => data.set(key, value),
};

async function up(store: Store, nodes: readonly Node[], object?: string) {
  data.clear();
  const system = storeSystem(store);
  const { signal } = new AbortController();
  await Promise.all(nodes.map((node) => system.setUp(node, nodes)));
  await Promise.all(nodes.map((node) => system.start(node, nodes, signal)));
  await Promise.all(nodes.map((node) => system.awaitReady(node, signal, object)));
  return system;
}

it('knows all nodes of a cluster that runs already, and prepares none', async () => {
  const { done, nodes } = cluster(['a', 'b']);
  const seen: unknown[] = [];
  const system = storeSystem({
    ...small,
    isComplete: ({ name, nodes: all }) => seen.push([name, all.map((node) => node.name)]) > 0,
  });
  system.adopt(nodes);
  for (const node of nodes) await system.awaitReady(node, AbortSignal.timeout(10_000));
  expect(seen).toEqual([
    ['a', ['a', 'b']],
    ['b', ['a', 'b']],
  ]);
  expect(done).toEqual([]);
});

describe("the nodes of a user's store", () => {
  it('are not prepared again after a definite error', async () => {
    let calls = 0;
    const { nodes } = cluster(['n1']);
    const refused = Object.assign(new Error('version 4 lacks this'), { definite: true });
    const prepare = () => {
      calls++;
      throw refused;
    };
    await expect(up({ ...small, prepare }, nodes)).rejects.toThrow('prepare: version 4 lacks this');
    expect(calls).toBe(1);
  });

  it('serve if one of them takes writes and the others refuse them', async () => {
    const write: Store['write'] = ({ name }, key, value) => {
      if (name === 'n1') throw Object.assign(new Error('not the leader'), { definite: true });
      data.set(key, value);
    };
    await expect(up({ ...small, write }, cluster(['n1', 'n2']).nodes)).resolves.toBeDefined();
  });

  it('run afterEveryStart once after each start, until it succeeds', async () => {
    const { nodes } = cluster(['a']);
    let calls = 0;
    const afterEveryStart = () => {
      if (++calls === 1) throw new Error('still sealed');
    };
    const system = await up({ ...small, afterEveryStart }, nodes);
    const [node] = nodes as [Node];
    const signal = AbortSignal.timeout(10_000);
    await system.awaitReady(node, signal);
    expect(calls).toBe(2);
    await system.start(node, nodes, signal);
    await system.awaitReady(node, signal);
    expect(calls).toBe(3);
  });

  it('keep running afterEveryStart when nobody waits for a restarted node any more', async () => {
    const { nodes } = cluster(['a']);
    const [node] = nodes as [Node];
    let [canUnseal, unseals] = [true, 0];
    const afterEveryStart = () => {
      if (!canUnseal) throw new Error('still starting');
      unseals++;
    };
    const system = await up({ ...small, afterEveryStart }, nodes);
    canUnseal = false;
    await system.start(node, nodes);
    await expect(system.awaitReady(node, AbortSignal.timeout(100))).rejects.toBeDefined();
    canUnseal = true;
    await vi.waitUntil(() => unseals === 2, { timeout: 20_000 });
  });

  it('are prepared in order, the others once the first one serves', async () => {
    const { done, nodes } = cluster(['n1', 'n2']);
    const system = await up(
      {
        ...small,
        files: ({ number }) => ({ 'my.conf': `id ${number}` }),
        setUp: ({ run }) => run(['init']),
        join: ({ run, nodes: [first] }) => run(['join', first?.name ?? '']),
        prepare: ({ name }) => void done.push(`${name} is prepared`),
        isComplete: ({ name }) => done.push(`${name} is complete`) > 0,
        version: ['store', '--version'],
      },
      nodes,
    );
    const [first, second] = nodes;
    if (first === undefined || second === undefined) throw new Error('no nodes');
    expect(done).toEqual([
      'n1 runs writes /data/n1/my.conf id 1',
      'n1 runs init',
      'n1 starts store n1 true',
      'n1 is prepared',
      'n2 runs writes /data/n2/my.conf id 2',
      'n2 runs join n1',
      'n2 starts store n2 true',
      'n1 is complete',
      'n2 is complete',
    ]);
    await system.start(second, nodes);
    expect(done.at(-1)).toBe('n2 starts store n2 false');
    expect(await system.versions?.(nodes)).toEqual({ small: 'version 1.2' });
  });

  it('are prepared once more on the one that leads', async () => {
    const { done, nodes } = cluster(['n1', 'n2', 'n3']);
    let asked = 0;
    await up(
      {
        ...small,
        prepare: ({ name }) => void done.push(`${name} is prepared`),
        leads: ({ name }) => name === 'n2' && ++asked > 2,
        prepareLeader: ({ name }) => void done.push(`${name} leads`),
      },
      nodes,
    );
    expect(done.slice(-2)).toEqual(['n1 is prepared', 'n2 leads']);
  });

  it('know the address that they announce', async () => {
    const { done, nodes } = cluster(['n1']);
    const [node] = nodes as [Node];
    Object.assign(node, { listen: () => ({ host: '0.0.0.0', port }) });
    await up({ ...small, start: ({ listen, advertise }) => [listen.peer, advertise.peer] }, nodes);
    expect(done).toEqual([`n1 starts 0.0.0.0:${port} 127.0.0.1:${port}`]);
  });

  it('rejoin empty after leaving, and the others continue without them', async () => {
    const { done, nodes } = cluster(['n1', 'n2', 'n3']);
    const about = ({ name, peers, isNew, rejoins }: StoreNode) =>
      `${name} with ${peers.map((peer) => peer.name).join(' ')}${isNew ? ', new' : ''}${rejoins ? ', again' : ''}`;
    const system = await up(
      {
        ...small,
        start: (node) => [about(node)],
        setUp: () => undefined,
        leave: (node) => done.push(`${node.name} leaves`),
        rejoin: (node) => done.push(`${node.name} may join`),
      },
      nodes,
    );
    const [first, second] = nodes as [Node, Node, Node];
    const { signal } = new AbortController();
    done.length = 0;
    await system.administration?.remove?.(second, nodes, signal);
    await system.start(first, nodes);
    await system.administration?.join?.(second, nodes, signal);
    await system.start(first, nodes);
    await system.start(second, nodes);
    expect(done).toEqual([
      'n2 leaves',
      'n1 starts n1 with n3',
      'n2 may join',
      'n2 starts n2 with n1 n3, new, again',
      'n1 starts n1 with n2 n3',
      'n2 starts n2 with n1 n3',
    ]);
  });

  it('stay in allNodes after leaving', async () => {
    const { done, nodes } = cluster(['n1', 'n2', 'n3']);
    const start = ({ allNodes }: StoreNode) => allNodes.map(({ name }) => name);
    const system = await up({ ...small, start, leave: () => undefined }, nodes);
    await system.administration?.remove?.(nodes[1] as Node, nodes, new AbortController().signal);
    await system.start(nodes[0] as Node, nodes);
    expect(done.at(-1)).toBe('n1 starts n1 n2 n3');
  });

  it('are told to join once they listen, until the store accepts', async () => {
    const { done, nodes } = cluster(['n1', 'n2', 'n3']);
    let attempts = 0;
    const system = await up(
      {
        ...small,
        start: ({ name }) => [name],
        leave: () => undefined,
        finishRejoin({ name }) {
          done.push(`${name} is told to join`);
          if (++attempts === 1) throw new Error('no leader');
        },
      },
      nodes,
    );
    const { signal } = new AbortController();
    await system.administration?.remove?.(nodes[1] as Node, nodes, signal);
    done.length = 0;
    await system.administration?.join?.(nodes[1] as Node, nodes, signal);
    expect(done).toEqual(['n2 starts n2', 'n2 is told to join', 'n2 is told to join']);
  });

  it('join for the first time in turn, once they listen and the first is prepared', async () => {
    const { done, nodes } = cluster(['n1', 'n2', 'n3']);
    let attempts = 0;
    const store: Store = {
      ...small,
      prepare: () => void done.push('prepare'),
      async finishJoin({ name, rejoins }) {
        await sleep(name === 'n2' ? 5 : 0);
        if (++attempts === 1) throw new Error('no leader');
        done.push(`${name} ${rejoins ? 'rejoins' : 'joins'}`);
      },
      leave: () => undefined,
    };
    const system = await up(store, nodes);
    expect(done.slice(3)).toEqual(['prepare', 'n2 joins', 'n3 joins']);
    await system.administration?.join?.(nodes[1] as Node, nodes, new AbortController().signal);
    expect(done.at(-1)).toBe('n2 rejoins');
  });

  it('leave between two attempts to rejoin, since the first may have added a member', async () => {
    const { nodes } = cluster(['n1', 'n2', 'n3']);
    const calls: string[] = [];
    const rejoin = () => {
      if (calls.push('rejoin') === 1) throw new Error('timeout');
    };
    const system = await up({ ...small, leave: () => calls.push('leave'), rejoin }, nodes);
    await system.administration?.join?.(nodes[1] as Node, nodes, new AbortController().signal);
    expect(calls).toEqual(['rejoin', 'leave', 'rejoin']);
  });

  it.each(['rejoin', 'finishRejoin'])('name %s if a join times out in it', async (f) => {
    const { nodes } = cluster(['n1', 'n2', 'n3']);
    const timeout = new AbortController();
    const hang = () => new Promise(() => setImmediate(() => timeout.abort()));
    const system = await up({ ...small, leave: () => undefined, [f]: hang }, nodes);
    await expect(system.administration?.join?.(nodes[1] as Node, nodes, timeout.signal)).rejects.toThrow(
      `${f} did not return in time`,
    );
  });

  it.each(['register', 'actions'])('keep a connection for three definite errors of %s', async (object) => {
    const [node] = cluster(['n1']).nodes as [Node];
    const write = () => Promise.reject(new Error('BUSY'));
    const store = {
      ...small,
      connect: (at: StoreNode) => at,
      write,
      actions: { write, read: () => {} },
      definite: ['BUSY'],
    };
    const { signal } = new AbortController();
    const callsUntilClosed = async (open: System['openClient'] | undefined, calls: readonly string[]) => {
      const client = await open?.(node, signal, object);
      for (const [i, f] of calls.entries()) {
        await client?.invoke(
          { f, key: 'absent', value: object === 'actions' ? { id: i, seed: i } : 1 },
          signal,
        );
        if (client?.isSpent) return i + 1;
      }
      return undefined;
    };
    const calls = ['write', 'write', 'read', 'write', 'write', 'write', 'write'];
    expect(await callsUntilClosed((...args) => storeSystem(store).openClient(...args), calls)).toBe(1);
    expect(await callsUntilClosed(storeSystem(store).openKeptClient, calls)).toBe(
      object === 'actions' ? 1 : 7,
    );
    const rollsBack = { ...store, alwaysReconnect: false };
    expect(await callsUntilClosed(storeSystem(rollsBack).openKeptClient, calls)).toBe(7);
    expect(await callsUntilClosed(storeSystem({ ...rollsBack, definite: [] }).openKeptClient, calls)).toBe(1);
    expect(storeSystem({ ...store, alwaysReconnect: true }).openKeptClient).toBeUndefined();
  });

  it('report how far their logs go, as one number or several', async () => {
    const { nodes } = cluster(['n1']);
    const [node] = nodes as [Node];
    const ends = (end: unknown) =>
      storeSystem({ ...small, logEnd: () => end as number }).logEnds?.(node, new AbortController().signal);
    expect(await ends(5)).toEqual([5]);
    expect(await ends([5, 0])).toEqual([5, 0]);
    await expect(ends(undefined)).rejects.toThrow('logEnd must return a number or a list of numbers');
    expect(storeSystem(small)).not.toHaveProperty('logEnds');
  });

  it.each<[string, Partial<Store>, RegExp, string?]>([
    ['setUp', { setUp: () => Promise.reject(new Error('no disk')) }, /^small: setUp: no disk$/],
    [
      'files',
      { files: () => ({ x: 1 }) as never },
      /^small: files returned \{"x":1\}; it must return an object that maps/,
    ],
    ['a set', { objects: { set: { add: () => 1, read: () => 7 } } }, /^small: n1 .* read returns 7 /, 'set'],
    ['start', { start: () => 'nosuch' as never }, /^small: start must return a command .* "?nosuch/],
    [
      'a program',
      { start: () => ({ 'my db': ['db'] }) },
      /^small: start returned a process with the invalid name 'my db'; use /,
    ],
    [
      'programs',
      { start: () => ({ db: 'db' }) as never },
      /^small: start must return a command .* \{"db":"db"\}/,
    ],
    ['read', { read: () => () => 7 }, /^small: read returned a function, which is not a JSON value/],
    ['cas', { cas: () => 1 as never }, /^small: cas returned 1; it must return true \(swapped\) or false/],
    [
      'write',
      { write: async () => void sleep(5) },
      /^small: write returned before the store could have replied; `await` the call /,
    ],
    ['ports', { ports: ['peer'] }, /^the adapter has the invalid port name "peer"; expected /],
    ['a lock', { objects: { lock: { acquire: () => ['x'] } } }, /^small: acquire returned \["x"\]/, 'lock'],
  ])('report a bug in %s with the name of the function', async (_, change, message, object) => {
    await expect(up({ ...small, ...change }, cluster(['n1']).nodes, object)).rejects.toThrow(message);
  });
});

describe('a start that ends while a read does not show the first write', () => {
  const timeout = new DOMException('too late', 'TimeoutError');

  /** Reads on n2 return the `results`, and the next one ends the start. n1 is a follower, whose error is returned. */
  async function startError(object: string, results: readonly unknown[], reason: Error): Promise<string> {
    const start = new AbortController();
    const left = [undefined, ...results];
    const read = ({ name }: StoreNode): unknown => {
      if (name === 'n1') throw new Error('not the leader');
      if (left.length === 0) start.abort(reason);
      return left.length === 0 ? new Promise(() => {}) : left.shift();
    };
    const write = (): void => {};
    const objects = {
      set: { add: write, read },
      queue: { enqueue: write, dequeue: read },
      kv: { put: write, get: read },
    };
    const system = storeSystem({ ...small, read, write, objects });
    const { nodes } = cluster(['n1', 'n2']);
    await Promise.all(nodes.map((node) => system.setUp(node, nodes)));
    const [error] = await Promise.all(
      nodes.map((node) => system.awaitReady(node, start.signal, object).catch(String)),
    );
    return String(error);
  }

  it.each([
    ['register', [{ value: 1 }], 'read returns {"value":1}'],
    ['register', [Number.NaN], 'read returned NaN'],
    ['set', [['1']], 'read returns ["1"]'],
    ['queue', [[1], undefined], 'dequeue returns [1]'],
    ['kv', [{ data: 1 }], 'get returns {"data":1}'],
  ])('blames the adapter if a %s returns %j', async (object, results, text) => {
    const error = await startError(object, results, timeout);
    expect(error).toMatch(/^UsageError: small: /);
    expect(error).toContain(text);
  });

  it.each([
    ['register', [undefined]],
    ['register', [Number.NaN, undefined, undefined]],
    ['set', [[]]],
    ['kv', [undefined]],
  ])('allows for a slow store if a %s returns %j', async (object, results) => {
    expect(await startError(object, results, timeout)).toMatch(
      /^EnvironmentError: n2 .* longer --start-timeout/,
    );
  });

  it('does not blame the adapter for an interruption', async () => {
    expect(await startError('register', [{ value: 1 }], new Error('interrupted'))).toMatch(
      /^EnvironmentError: /,
    );
  });
});
