async function post({ url }, path, body, signal) {
  const reply = await fetch(url + path, { method: 'POST', body: JSON.stringify(body), signal });
  const text = await reply.text();
  if (!reply.ok) throw Object.assign(new Error(text), { status: reply.status });
  return JSON.parse(text);
}

const nameOf = (id) => id.split('/')[0];
const urls = new Map();

function status(node, signal) {
  if (node.name) urls.set(node.name, node.url);
  return post(node, '/status', {}, signal);
}

/** Lets a scenario send an operator's request to a node whose status it has read. */
export const admin = (name, path, body = {}) => post({ url: urls.get(name) }, path, body);

async function findLeader(node, signal) {
  for (const candidate of [...node.peers.map(({ client }) => node.reach(client)), node]) {
    const soon = AbortSignal.any([signal, AbortSignal.timeout(500)]);
    const reply = await status(candidate, soon).catch(() => undefined);
    if (reply?.role === 'leader') return { url: candidate.url, voters: reply.voters };
  }
  throw new Error('no leader');
}

export default {
  name: 'node-raft',
  raft: true,
  settings: {
    snapshotEntries: [10_000, 40],
    segmentEntries: [4096, 16],
    batchBytes: [65_536, 2048],
    chunkBytes: [65_536, 128],
  },
  start: ({ name, listen, data, allNodes, rejoins, settings }) => [
    process.execPath,
    `${import.meta.dirname}/server.mjs`,
    JSON.stringify({
      name,
      listen,
      data,
      joins: rejoins,
      addresses: Object.fromEntries(allNodes.map(({ name, peer }) => [name, peer])),
      ...settings,
    }),
  ],

  read: (node, key, signal) => post(node, '/read', { key }, signal),
  write: (node, key, value, signal) => post(node, '/write', { key, value }, signal),
  cas: (node, key, expected, value, signal) => post(node, '/cas', { key, expected, value }, signal),
  delete: (node, key, signal) => post(node, '/delete', { key }, signal),
  definite: [421],

  leads: async (node, signal) => (await status(node, signal)).role === 'leader',
  async status(node, signal) {
    const { id, voters, ...fields } = await status(node, signal);
    return fields;
  },
  raftMessage(message) {
    // Only the last chunk of a snapshot installs it.
    if (message.done === false || message.wrongRecipient) return {};
    if (/^(forward|timeoutNow)/.test(message.type)) return {};
    if (message.type === 'requestVote') return { ...message, votersOnly: true };
  },

  members: async (node, signal) => (await status(node, signal)).voters.map(nameOf),
  async leave(node, signal) {
    const leader = await findLeader(node, signal);
    const id = leader.voters.find((voter) => nameOf(voter) === node.name) ?? node.name;
    const voters = await post(leader, '/remove', { id }, signal);
    if (voters.map(nameOf).includes(node.name)) throw new Error(`${node.name} is still a voter`);
  },
  async finishRejoin(node, signal) {
    const { id } = await status(node, signal);
    await post(await findLeader(node, signal), '/add', { id }, signal);
  },
  transferLeadership: (leader, to, signal) => post(leader, '/transfer', { name: to.name }, signal),
  takeSnapshot: (node, signal) => post(node, '/snapshot', {}, signal),
};
