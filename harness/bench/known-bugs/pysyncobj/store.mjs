// The adapter for server.py. It uses Debian's python3-pysyncobj.
import { once } from 'node:events';
import net from 'node:net';

/** PySyncObj's FAIL_REASON, by number. */
const reasons = [
  '',
  'QUEUE_FULL',
  'MISSING_LEADER',
  'DISCARDED',
  'NOT_LEADER',
  'LEADER_CHANGED',
  'REQUEST_DENIED',
];

async function connect({ host, port }, signal) {
  const socket = net.connect({ host, port, noDelay: true, signal });
  // The next request reports the error.
  socket.on('error', () => {});
  await once(socket, 'connect');
  return socket;
}

function request(socket, ...words) {
  return new Promise((resolve, reject) => {
    const onClose = () => reject(new Error('the connection was closed'));
    if (socket.destroyed) return onClose();
    socket.once('close', onClose).once('data', (line) => {
      socket.off('close', onClose);
      const { value, error } = JSON.parse(line);
      if (error) reject(new Error(reasons[error]));
      else resolve(value);
    });
    return socket.write(`${JSON.stringify(words)}\n`);
  });
}

async function status(node) {
  return request(await node.connection(), 'status');
}

export default {
  name: 'pysyncobj',
  // The library's default, and a small threshold.
  settings: { snapshotEntries: [5000, 50] },
  start({ listen, advertise, peers, data, settings }) {
    const own = [listen.client, listen.peer, advertise.peer, data, String(settings.snapshotEntries)];
    return ['/usr/bin/python3', `${import.meta.dirname}/server.py`, ...own, ...peers.map(({ peer }) => peer)];
  },
  connect,
  disconnect: (socket) => socket.destroy(),
  read: (socket, key) => request(socket, 'read', key),
  write: (socket, key, value) => request(socket, 'write', key, value),
  cas: (socket, key, from, to) => request(socket, 'cas', key, from, to),
  status,
  leads: async (node) => (await status(node)).role === 'leader',
  definite: ['QUEUE_FULL', 'MISSING_LEADER', 'NOT_LEADER', 'DISCARDED'],
};
