// orders.mjs
import assert from 'node:assert/strict';

async function call({ url }, method, path, signal) {
  const reply = await fetch(url + path, { method, signal });
  if (!reply.ok) throw new Error(`HTTP ${reply.status}`);
  return reply.json();
}

export default {
  name: 'shop',
  settings: { resume: [false, true] },
  start: ({ listen, data, settings }) =>
    [process.execPath, `${import.meta.dirname}/orders-server.mjs`, listen.client, data, `${settings.resume}`],

  outageErrors: [],
  state: () => ({ accepted: [] }),
  actions: {
    async order(app, { id, state }, signal) {
      await call(app, 'POST', `/orders/${id}`, signal);
      state.accepted.push(id);
    },
  },
  always: {
    async 'no order ships twice'(app, context, signal) {
      const shipped = await call(app, 'GET', '/shipped', signal);
      assert.equal(shipped.length, new Set(shipped).size);
    },
  },
  eventually: {
    async 'every accepted order ships'(app, { state }, signal) {
      const shipped = await call(app, 'GET', '/shipped', signal);
      assert.deepEqual(state.accepted.filter((id) => !shipped.includes(id)), []);
    },
  },
};
