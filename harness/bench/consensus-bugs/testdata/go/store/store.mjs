// The Faultline adapter. Build the server first: go build -o server .

async function post({ url }, operation, request, signal) {
  const body = JSON.stringify(request);
  const reply = await fetch(`${url}/${operation}`, { method: 'POST', body, signal });
  const text = await reply.text();
  if (reply.ok) return JSON.parse(text);
  throw Object.assign(new Error(text.trim()), { status: reply.status });
}

const status = (node, signal) => post(node, 'status', {}, signal);
const nameOf = (id) => id.split('/')[0];

// Only the leader changes the members, so ask each node in turn.
async function changeMembers(node, operation, member, signal) {
  let failure;
  for (const target of [...node.peers.map(({ client }) => node.reach(client)), node]) {
    try {
      return await post(target, operation, { member }, signal);
    } catch (error) {
      if (error.status === 409 && !failure) throw error;
      if (error.status !== 421) failure ??= error;
    }
  }
  throw failure ?? new Error('no leader');
}

export default {
  name: 'go-raft',
  raft: true,
  settings: {
    snapshotEntries: [10_000, 20],
    segmentBytes: [1_048_576, 8192],
    maxBatchEntries: [256, 4],
    maxInflight: [256, 4],
  },
  start: ({ name, listen, allNodes, data, rejoins, settings }) => [
    `${import.meta.dirname}/server`,
    `--name=${name}`,
    `--client=${listen.client}`,
    `--peer=${listen.peer}`,
    `--cluster=${allNodes.map((node) => `${node.name}=${node.peer}`).join(',')}`,
    `--join=${Boolean(rejoins)}`,
    `--data=${data}`,
    `--snapshot-entries=${settings.snapshotEntries}`,
    `--segment-bytes=${settings.segmentBytes}`,
    `--max-batch-entries=${settings.maxBatchEntries}`,
    `--max-inflight=${settings.maxInflight}`,
  ],
  dataFiles: ['wal-*', 'snapshot-*'],

  read: (node, key, signal) => post(node, 'read', { key }, signal),
  write: async (node, key, value, signal) => void (await post(node, 'write', { key, value }, signal)),
  cas: (node, key, expected, value, signal) => post(node, 'cas', { key, expected, value }, signal),
  delete: async (node, key, signal) => void (await post(node, 'delete', { key }, signal)),
  maxValueBytes: 500_000,
  // A node returns 503 only for a call that it has not sent to any leader.
  definite: [503],

  leads: async (node, signal) => (await status(node, signal)).role === 'leader',
  async status(node, signal) {
    const { term, role, commitIndex, appliedIndex, matchIndex, hash } = await status(node, signal);
    return { term, role, commitIndex, appliedIndex, matchIndex, hash };
  },
  raftMessage(message) {
    // Candidates never ask learners.
    if (message.type === 'vote') return { ...message, votersOnly: true };
    if (!['voteReply', 'append', 'appendReply', 'snapshot'].includes(message.type)) return {};
  },

  async leave(node, signal) {
    try {
      await changeMembers(node, 'remove', node.name, signal);
    } catch (error) {
      if (error.status === 409) return 'declined';
      throw error;
    }
  },
  // A wiped node picks a new ID when it starts, so it can be added only after that.
  async finishRejoin(node, signal) {
    const { id, config } = await status(node, signal);
    if (config.voters?.includes(id)) return;
    await changeMembers(node, 'add', id, signal);
    while (!(await status(node, signal)).config.voters?.includes(id)) {
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  },
  async members(node, signal) {
    const { voters, learners } = (await status(node, signal)).config;
    return [...(voters ?? []), ...(learners ?? [])].map(nameOf);
  },
  transferLeadership: (leader, to, signal) => post(leader, 'transfer', { member: to.name }, signal),
  takeSnapshot: (node, signal) => post(node, 'snapshot', {}, signal),
};
