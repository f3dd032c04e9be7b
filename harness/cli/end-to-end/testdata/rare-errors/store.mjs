// The adapter for server.mjs.
async function call({ url }, key, options) {
  const reply = await fetch(`${url}/${key}`, options);
  if (!reply.ok) throw new Error('busy');
  return (await reply.text()) || undefined;
}

export const storeThat = (habit) => ({
  name: 'shedding',
  start: ({ listen }) => [process.execPath, `${import.meta.dirname}/server.mjs`, habit, listen.client],
  read: (node, key, signal) => call(node, key, { signal }),
  write: (node, key, value, signal) => call(node, key, { method: 'PUT', body: String(value), signal }),
  definite: ['busy'],
});
