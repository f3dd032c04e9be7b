// store.mts
import { defineAdapter } from 'faultline';

export default defineAdapter({
  name: 'my-store',

  // The command that runs one node. Replace it with your own server.
  // It runs in a directory of its own, so paths must be absolute.
  // Addresses are host:port, and `data` is a directory that survives a kill.
  start: ({ number, listen, nodes, data }) => [
    process.execPath,
    `${import.meta.dirname}/example-node.mjs`,
    listen.client,
    data,
    ...(number === 1 ? [] : [nodes[0]!.client]),
  ],
  // Remove this line if another node can take over when the primary fails.
  fixedPrimary: true,

  // read returns the value, or null if the key is absent.
  read: ({ url }, key, signal) => request(url, { f: 'read', key }, signal),
  // write gets an integer, and returns once the store has acknowledged it.
  write: ({ url }, key, value, signal) =>
    request(url, { f: 'write', key, value }, signal),
  // cas is optional, and returns whether it swapped.
  cas: ({ url }, key, from, to, signal) =>
    request(url, { f: 'cas', key, value: [from, to] }, signal),
  // delete is optional. With it, Faultline checks that deleted keys stay deleted.
  delete: ({ url }, key, signal) => request(url, { f: 'delete', key }, signal),
  // One fuzz trial writes strings of up to this size in place of integers.
  // Remove this line if your store holds only numbers.
  maxValueBytes: 1_000_000,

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
});

// Replace this with your client library, and turn off its retries.
export async function request<T>(url: string, op: object, signal: AbortSignal) {
  const body = JSON.stringify(op);
  const reply = await fetch(url, { method: 'POST', body, signal });
  if (reply.ok) return (await reply.json()) as T;
  throw Object.assign(new Error(await reply.text()), { status: reply.status });
}
