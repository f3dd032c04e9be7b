import { once } from 'node:events';
import { connect } from 'node:net';

async function ask({ host, port }, line, signal) {
  const socket = connect({ host, port, signal }).on('error', () => {});
  socket.write(line);
  return Number((await once(socket, 'data', { signal }))[0]) || null;
}

export default {
  name: 'moody',
  start: ({ listen, data }) => ['/usr/bin/python3', `${import.meta.dirname}/server.py`, ...listen.client.split(':'), data],
  read: (node, key, signal) => ask(node, key, signal),
  write: (node, key, value, signal) => ask(node, `${key} ${value}`, signal),
};
