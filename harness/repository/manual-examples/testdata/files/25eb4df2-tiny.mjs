// tiny.mjs
import { once } from 'node:events';
import { connect } from 'node:net';

async function call({ host, port }, request, signal) {
  const socket = connect({ host, port, signal }).on('error', () => {});
  socket.write(request);
  const [reply] = await once(socket, 'data', { signal });
  return Number(reply) || null;
}

export default {
  name: 'tiny',
  start: ({ listen, data }) => [`${import.meta.dirname}/tiny`, listen.client, data],
  read: (node, key, signal) => call(node, key, signal),
  write: (node, key, value, signal) => call(node, `${key} ${value}`, signal),
};
