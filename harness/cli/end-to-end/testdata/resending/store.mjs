// The adapter for server.mjs.
async function post({ url }, body, signal) {
  const reply = await fetch(url, { method: 'POST', body: JSON.stringify(body), signal });
  if (reply.status === 421) throw Object.assign(new Error('ask n1'), { definite: true });
  return reply.json();
}

export const storeThat = (habit) => ({
  name: 'resending',
  raft: true,
  clientsFollowLeader: true,
  start: ({ name, listen, peers }) => [process.execPath, `${import.meta.dirname}/server.mjs`, habit, name, listen.client, ...peers.map(({ client }) => client)],
  read: (node, key, signal) => post(node, { key }, signal),
  write: (node, key, value, signal) => post(node, { key, value }, signal),
});
