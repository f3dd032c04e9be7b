// raft-store.mjs
async function post({ url }, path, message, signal) {
  const reply = await fetch(url + path, { method: 'POST', body: JSON.stringify(message), signal });
  if (!reply.ok) throw new Error(`HTTP ${reply.status}`);
  const result = JSON.parse(await reply.text());
  if (result.error) throw new Error(result.error);
  return result;
}

export default {
  name: 'my-raft',
  raft: true,
  settings: { saveVote: [false, true] },
  start: ({ name, listen, data, peers, settings }) => [
    process.execPath,
    `${import.meta.dirname}/raft-node.mjs`,
    name,
    listen.client,
    data,
    `${settings.saveVote}`,
    ...peers.map(({ client }) => client),
  ],
  read: async (node, key, signal) => (await post(node, '/command', { key }, signal)).value,
  write: (node, key, value, signal) => post(node, '/command', { key, value }, signal),
  delete: (node, key, signal) => post(node, '/command', { key, deletes: true }, signal),
  maxValueBytes: 500_000,
  definite: ['not the leader'],
  clientsFollowLeader: true,
  status: (node, signal) => post(node, '/status', {}, signal),
};
