// The adapter for server.go, whose binary is expected beside this file.

import { fileURLToPath } from 'node:url';

export const server = ({ number, listen, nodes, data }, lease) => [
  fileURLToPath(new URL('server', import.meta.url)),
  `-client=${listen.client}`,
  `-peer=${listen.peer}`,
  `-primary=${number === 1 ? '' : nodes[0].peer}`,
  `-data=${data}`,
  `-lease=${lease}`,
];

async function request(url, options) {
  const reply = await fetch(url, options);
  const text = await reply.text();
  if (!reply.ok) throw new Error(`HTTP ${reply.status}: ${text}`);
  return text === '' ? undefined : Number(text);
}

export default {
  name: 'leases',
  start: (node) => server(node, '20ms'),
  leads: ({ number }) => number === 1,
  read: ({ url }, key, signal) => request(`${url}/${key}`, { signal }),
  async write({ url }, key, value, signal) {
    await request(`${url}/${key}`, { method: 'PUT', body: String(value), signal });
  },
};
