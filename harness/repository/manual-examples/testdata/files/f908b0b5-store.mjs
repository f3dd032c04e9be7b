// store.mjs
import assert from 'node:assert/strict';

export default {
  name: 'my-service',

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

  // What the test remembers. Each run gets its own.
  state: () => ({ accepted: [] }),

  // Lost connections, timeouts and HTTP 5xx are outage errors, after which a
  // call's outcome is unknown. List any others here, such as 429 or /no leader/.
  // Every other error is a violation, as is a failed assertion.
  outageErrors: [],

  // What clients do, concurrently and under faults.
  actions: {
    async order({ url }, { id, state }, signal) {
      await request(url, { f: 'add', key: 'orders', value: id }, signal);
      state.accepted.push(id);
    },
  },

  // Checked throughout the run, and at its end.
  always: {
    async 'no order is listed twice'({ url }, _context, signal) {
      const orders = await request(url, { f: 'read', key: 'orders' }, signal);
      assert.equal(orders.length, new Set(orders).size);
    },
  },

  // Retried after the last heal, for up to two minutes.
  eventually: {
    async 'every accepted order is listed'({ url }, { state }, signal) {
      const orders = await request(url, { f: 'read', key: 'orders' }, signal);
      assert.deepEqual(state.accepted.filter((id) => !orders.includes(id)), []);
    },
  },
};

// Replace this with your client library, and turn off its retries.
export async function request(url, op, signal) {
  const body = JSON.stringify(op);
  const reply = await fetch(url, { method: 'POST', body, signal });
  if (reply.ok) return JSON.parse(await reply.text());
  throw Object.assign(new Error(await reply.text()), { status: reply.status });
}
