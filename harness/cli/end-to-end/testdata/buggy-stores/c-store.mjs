// The adapter of store.c, compiled to ./c-store. STORE_BUG names its bug.
import { once } from 'node:events';
import { connect } from 'node:net';

async function call(socket, request, signal) {
  socket.write(`${request}\n`);
  const [reply] = await once(socket, 'data', { signal });
  return JSON.parse(reply);
}

export default {
  name: 'c-store',
  leaderless: true,
  start: ({ name, listen, data, nodes: [primary] }) => [
    `${import.meta.dirname}/c-store`,
    process.env.STORE_BUG,
    listen.client,
    data,
    ...(primary.name === name ? [] : [primary.client]),
  ],
  async connect({ host, port }, signal) {
    const socket = connect(port, host).on('error', () => {});
    await once(socket, 'connect', { signal });
    return socket;
  },
  disconnect: (socket) => socket.destroy(),
  read: (socket, key, signal) => call(socket, `read ${key}`, signal),
  write: (socket, key, value, signal) => call(socket, `write ${key} ${value}`, signal),
  objects: {
    counter: {
      add: (socket, { key, value }, signal) => call(socket, `add ${key} ${value}`, signal),
      read: async (socket, { key }, signal) => (await call(socket, `read ${key}`, signal)) ?? 0,
    },
  },
};
