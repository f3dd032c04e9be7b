// charges.mjs
import assert from 'node:assert/strict';
import { request } from './store.mjs';

const server = [process.execPath, `${import.meta.dirname}/example-node.mjs`];

export default {
  name: 'charges',
  clients: 'app',
  roles: {
    provider: { standIn: true, start: ({ listen, data }) => [...server, listen.client, data] },
    app: {
      dependsOn: ['provider'],
      start: ({ listen, data, roles }) => [...server, listen.client, data, roles.provider[0].client],
    },
  },
  outageErrors: [],
  state: () => ({ paid: [] }),
  actions: {
    async pay({ url }, { id, state }, signal) {
      await request(url, { f: 'charge', key: 'charges', value: id }, signal);
      state.paid.push(id);
    },
  },
  always: {
    async 'each customer is charged once'(app, { roles, state }, signal) {
      const paid = [...state.paid];
      const charges = await request(roles.provider[0].url, { f: 'read', key: 'charges' }, signal);
      assert.deepEqual(paid.filter((id) => charges.filter((each) => each === id).length !== 1), []);
    },
  },
};
