import assert from 'node:assert/strict';

async function call(url, method, signal) {
  const reply = await fetch(url, { method, signal });
  if (!reply.ok) throw new Error(`HTTP ${reply.status}`);
  return reply.json();
}

export const mailer = (habits) => ({
  name: 'mailer',
  start: ({ listen, data }) => [process.execPath, `${import.meta.dirname}/server.mjs`, listen.client, data, habits],
  state: () => ({ accepted: [] }),
  definite: ['HTTP 401'],
  outageErrors: [],
  actions: {
    async mail({ url }, { id, state }, signal) {
      await call(`${url}/${id}`, 'POST', signal);
      state.accepted.push(id);
    },
  },
  eventually: {
    async 'each mail is sent once'({ url }, { state }, signal) {
      const sent = await call(url, 'GET', signal);
      assert.ok(new Set(sent).size === sent.length, 'a mail was sent twice');
      assert.ok(state.accepted.every((id) => sent.includes(id)), 'a mail is missing');
    },
  },
});

export default mailer(process.env.HABITS);
