export default {
  name: 'one-writer',
  async read({ url }, key, signal) {
    const reply = await fetch(`${url}/${key}`, { signal });
    if (reply.status === 404) return undefined;
    if (!reply.ok) throw new Error(`HTTP ${reply.status}`);
    return Number(await reply.text());
  },
  write: ({ url }, key, value, signal) =>
    fetch(`${url}/${key}`, { method: 'PUT', body: String(value), signal }),
  leads: ({ node }) => node.endsWith('db1'),
};
