// my-store.mjs
const server = `${import.meta.dirname}/example-node.mjs`;

async function post({ url }, op, signal) {
  const reply = await fetch(url, { method: 'POST', body: JSON.stringify(op), signal });
  if (!reply.ok) throw new Error(await reply.text());
  return reply.json();
}

export default {
  name: 'my-store',
  start: ({ listen, data }) => [process.execPath, server, listen.client, data],
  read: (node, key, signal) => post(node, { f: 'read', key }, signal),
  write: (node, key, value, signal) => post(node, { f: 'write', key, value }, signal),
};
