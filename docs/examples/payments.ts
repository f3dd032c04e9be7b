import assert from 'node:assert/strict';
import { defineAdapter } from 'faultline';
import pg from 'pg';

export default defineAdapter({
  name: 'payments',
  compose: './compose.yaml',
  clients: 'app:8080',
  roles: { db: { ports: { client: 5432 } } },
  state: () => ({ paid: [] as number[] }),
  actions: {
    async pay({ url }, { id, state }, signal) {
      const reply = await fetch(`${url}/alice/${id}`, { method: 'POST', signal });
      if (!reply.ok) throw new Error(await reply.text());
      state.paid.push(id);
    },
  },
  always: {
    async 'every payment is booked once'(app, { roles, state }) {
      const paid = [...state.paid];
      const { host, port } = roles.db[0];
      const db = new pg.Client({ host, port, user: 'postgres' }).on('error', () => {});
      await db.connect();
      const sql = 'SELECT count(*)::int AS booked, count(DISTINCT amount)::int AS different FROM payments WHERE amount = ANY($1)';
      const { rows } = await db.query(sql, [paid]).finally(() => db.end());
      assert.deepEqual(rows, [{ booked: paid.length, different: paid.length }]);
    },
  },
});
