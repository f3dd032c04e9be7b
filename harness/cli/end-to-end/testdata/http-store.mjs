// An adapter for cluster/adapter/testdata/my-store.cjs.
export default {
  name: 'my-store',
  // The program of one node and its arguments. Addresses are host:port.
  start: ({ name, listen, peers, data }) => [
    `${import.meta.dirname}/my-store`,
    ...['--id', name, '--data', data, '--listen', listen.client],
    ...peers.flatMap((peer) => ['--peer', `${peer.name}=${peer.client}`]),
  ],
  async read({ url }, key, signal) {
    const reply = await fetch(`${url}/${key}`, { signal });
    if (reply.status === 404) return undefined; // the key is absent
    if (!reply.ok) throw new Error(`HTTP ${reply.status}`);
    return Number(await reply.text());
  },
  async write({ url }, key, value, signal) {
    const reply = await fetch(`${url}/${key}`, { method: 'PUT', body: String(value), signal });
    // Refused before it had any effect: this write certainly did not happen, and never will.
    if (reply.status === 421) throw Object.assign(new Error('not the leader'), { definite: true });
    return reply; // acknowledged if its status is 2xx; otherwise it is unknown whether it happened
  },
};
