// store.mjs
export default {
  name: 'my-store',

  // The command that runs one node. Replace it with your own server.
  // It runs in a directory of its own, so paths must be absolute.
  // Addresses are host:port, and `data` is a directory that survives a kill.
  start: ({ number, listen, nodes, data }) => [
    process.execPath,
    `${import.meta.dirname}/example-node.mjs`,
    listen.client,
    data,
    ...(number === 1 ? [] : [nodes[0].client]),
  ],
  // Remove this line if another node can take over when the primary fails.
  fixedPrimary: true,

  // One function per operation. `op` is { f, key, value }.
  objects: {
    set: {
      add: ({ url }, op, signal) => request(url, op, signal),
      read: ({ url }, op, signal) => request(url, op, signal),
    },
  },

  // After an error, an operation may still have taken effect, so its outcome is
  // unknown (info). List only the errors that guarantee it did not (fail). The
  // example node returns 503 only for a request that it has not forwarded.
  definite: [503],

  // If only the leader serves, as in most Raft stores, list a follower's refusal
  // in `definite`, such as 421 or 'not the leader', and add these two fields.
  // With them, clients find the leader, and faults aim at it.
  // clientsFollowLeader: true,
  // leads: async ({ url }, signal) =>
  //   (await (await fetch(`${url}/status`, { signal })).json()).role === 'leader',
  // For a Raft store: check the protocol's rules on its messages.
  // raft: true,
};

// Replace this with your client library, and turn off its retries.
export async function request(url, op, signal) {
  const body = JSON.stringify(op);
  const reply = await fetch(url, { method: 'POST', body, signal });
  if (reply.ok) return JSON.parse(await reply.text());
  throw Object.assign(new Error(await reply.text()), { status: reply.status });
}
