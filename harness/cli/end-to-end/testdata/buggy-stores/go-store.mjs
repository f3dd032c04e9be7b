// The adapter of store.go, compiled to ./go-store. STORE_BUG names its bug.
async function call(url, signal) {
  const response = await fetch(url, { method: 'POST', signal });
  if (!response.ok) throw Object.assign(new Error('not the leader'), { status: response.status });
  return response.json();
}

export default {
  name: 'go-store',
  start: ({ number, listen, data, peers }) => [
    `${import.meta.dirname}/go-store`,
    process.env.STORE_BUG,
    listen.client,
    data,
    ...peers.flatMap(({ client }) => [client, number === 1 ? 'leader' : 'standby']),
  ],
  definite: [503],
  read: ({ url }, key, signal) => call(`${url}/read/${key}`, signal),
  write: ({ url }, key, value, signal) => call(`${url}/write/${key}/${value}`, signal),
};
