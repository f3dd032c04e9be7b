// seats-store.mjs
async function call({ url }, request, signal) {
  const reply = await fetch(url, { method: 'POST', body: JSON.stringify(request), signal });
  if (!reply.ok) throw new Error(`HTTP ${reply.status}`);
  return reply.json();
}

export default {
  name: 'box-office',
  settings: { atomic: [false, true] },
  start: ({ listen, settings }) =>
    [process.execPath, `${import.meta.dirname}/seats-server.mjs`, listen.client, `${settings.atomic}`],
  objects: { seats: { book: call, count: call } },
};
