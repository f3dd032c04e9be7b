// etcd-status.mjs
async function post({ url }, path, body, signal) {
  const reply = await fetch(`${url}/v3/${path}`, { method: 'POST', body: JSON.stringify(body), signal });
  if (!reply.ok) throw new Error(await reply.text());
  return reply.json();
}

export default {
  name: 'my-etcd',
  start: ({ name, data, listen, advertise, nodes }) => [
    'etcd',
    `--name=${name}`,
    `--data-dir=${data}/etcd`,
    `--listen-client-urls=http://${listen.client}`,
    `--listen-peer-urls=http://${listen.peer}`,
    `--advertise-client-urls=http://${advertise.client}`,
    `--initial-advertise-peer-urls=http://${advertise.peer}`,
    `--initial-cluster=${nodes.map((node) => `${node.name}=http://${node.peer}`)}`,
  ],
  async read(node, key, signal) {
    const { kvs } = await post(node, 'kv/range', { key: btoa(key) }, signal);
    return kvs && Number(atob(kvs[0].value));
  },
  write: (node, key, value, signal) => post(node, 'kv/put', { key: btoa(key), value: btoa(value) }, signal),

  async status(node, signal) {
    // etcd reports the term of its last applied entry. Only after a linearizable read is that a new leader's own term.
    await post(node, 'kv/range', { key: btoa('status') }, signal);
    const status = await post(node, 'maintenance/status', {}, signal);
    return {
      term: status.raftTerm,
      role: status.leader === status.header.member_id ? 'leader' : 'follower',
      commitIndex: status.raftIndex,
      appliedIndex: status.raftAppliedIndex,
    };
  },
};
