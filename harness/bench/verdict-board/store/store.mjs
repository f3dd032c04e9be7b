// The adapter for server.c. It reads the store's layout and switches from store.json, next to it.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';

const here = import.meta.dirname;
const { layout, workload, switches, isSupervised } = JSON.parse(readFileSync(`${here}/store.json`, 'utf8'));

const command = (role, { data, listen, number, rejoins }, upstream) => [
  `${here}/server`,
  role,
  `,${switches.join()},${rejoins ? 'rejoins,' : ''}${number === 2 ? 'second-replica,' : ''}`,
  `${here}/fired`,
  data,
  listen.client,
  upstream.client,
];

const role = (name, fields) => ({ start: (node) => command(name, node, node.roles.db[0]), ...fields });
const hasJob = switches.includes('setup-job');

const layouts = {
  // The first node has the data, and the others forward to it.
  nodes: {
    start: (node) => command(node.number === 1 ? 'db' : 'app', node, node.nodes[0]),
    leave: (node, signal) => (node.number === 1 ? 'declined' : dismiss(node, signal)),
  },
  roles: {
    clients: 'app',
    roles: {
      ...(switches.includes('sidecars') && {
        admin: role('idle'),
        dashboard: role('idle'),
        mail: role('idle'),
      }),
      db: role('db'),
      standby: role('standby'),
      ...(hasJob && { setup: role('job', { oneShot: true, dependsOn: ['db'] }) }),
      ...(switches.includes('idle-worker') && {
        worker: role('worker', { dependsOn: ['db'], restart: 'always' }),
      }),
      app: role('app', {
        count: 2,
        dependsOn: [hasJob ? 'setup' : 'db'],
        ...(isSupervised && { restart: 'unless-stopped' }),
      }),
    },
  },
};

async function ask({ socket, lines }, request) {
  socket.write(`${request}\n`);
  const { value = '!closed' } = await lines.next();
  if (value.startsWith('!')) throw new Error(value.slice(1));
  return JSON.parse(value);
}

async function open({ host, port }, signal) {
  const socket = connect({ host, port, noDelay: true }).on('error', () => {});
  await once(socket, 'connect', { signal });
  const reader = createInterface(socket).on('error', () => {});
  return { socket, lines: reader[Symbol.asyncIterator]() };
}

/** A node that is down need not hear of its removal. */
async function dismiss(node, signal) {
  const connection = await open(node, signal).catch(() => undefined);
  connection?.socket.end('l self\n');
}

const read = (connection, key) => ask(connection, `r ${key}`);
const write = (connection, key, value) => ask(connection, `w ${key} ${value}`);
const cas = (connection, key, from, to) => ask(connection, `c ${key} ${to} ${from}`);

const workloads = {
  register: { read, write, ...(switches.includes('refuses-cas') && { cas }) },
  kv: {
    objects: {
      kv: {
        get: async (connection, { key }) => ({ value: (await read(connection, key)) ?? undefined }),
        put: (connection, { key, value }) => write(connection, key, value).then(() => ({})),
      },
    },
  },
  set: {
    objects: {
      set: {
        add: (connection, { key, value }) => write(connection, key, value),
        read: async (connection, { key }) => (await ask(connection, `s ${key} 1000000`)).slice(1),
      },
    },
  },
  actions: {
    state: () => ({ accepted: [] }),
    actions: {
      async enqueue(connection, { id, state }) {
        await ask(connection, `j job ${id}`);
        state.accepted.push(id);
      },
      visit: (connection, { id }) => write(connection, 'visitor', id),
    },
    eventually: {
      async 'every accepted job is done'(connection, { state }) {
        const done = new Set(await ask(connection, 'd job'));
        assert.equal(state.accepted.filter((id) => !done.has(id)).length, 0);
      },
    },
  },
};

export default {
  name: 'switches',
  ...layouts[layout],
  ...workloads[workload],
  ...(switches.includes('fixed-primary') ? { leads: ({ number }) => number === 1 } : { leaderless: true }),
  neverLogged: [/^ERROR/],
  connect: open,
  disconnect: ({ socket }) => socket.destroy(),
  outageErrors: ['no reply', 'closed', 'the write failed'],
  definite: [
    /^refused$/,
    /^not the primary$/,
    'too many requests',
    'the session has expired',
    'the quota is used up',
  ],
};
