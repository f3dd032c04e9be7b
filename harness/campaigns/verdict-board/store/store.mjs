// The adapter for server.c. It reads the store's layout and switches from store.json, next to it.

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';

const here = import.meta.dirname;
const { layout, switches } = JSON.parse(readFileSync(`${here}/store.json`, 'utf8'));

const command = (role, { data, listen }, upstream) => [
  `${here}/server`,
  role,
  `,${switches.join()},`,
  `${here}/fired`,
  data,
  listen.client,
  upstream.client,
];

const role = (name, fields) => ({ start: (node) => command(name, node, node.roles.db[0]), ...fields });
const hasJob = switches.includes('setup-job');

const layouts = {
  // The first node has the data, and the others forward to it.
  nodes: { start: (node) => command(node.number === 1 ? 'db' : 'app', node, node.nodes[0]) },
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
      app: role('app', {
        dependsOn: [hasJob ? 'setup' : 'db'],
        ...(switches.includes('exits-without-db') && { restart: 'always' }),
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

export default {
  name: 'switches',
  ...layouts[layout],
  leaderless: true,
  neverLogged: [/^ERROR/],
  async connect({ host, port }, signal) {
    const socket = connect({ host, port, noDelay: true }).on('error', () => {});
    await once(socket, 'connect', { signal });
    const reader = createInterface(socket).on('error', () => {});
    return { socket, lines: reader[Symbol.asyncIterator]() };
  },
  disconnect: ({ socket }) => socket.destroy(),
  read: (connection, key) => ask(connection, `r ${key}`),
  write: (connection, key, value) => ask(connection, `w ${key} ${value}`),
  definite: [/^refused$/],
};
