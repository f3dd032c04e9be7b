// With `showsReads`, the replica serves reads from its own copy. Otherwise it forwards them, and only its status shows that copy.

const ask = async ({ url }, path, signal) => (await fetch(`${url}/${path}`, { signal })).json();

export const replica = (showsReads) => ({
  name: 'replica',
  start: ({ listen, data, number, nodes }) => [
    process.execPath,
    `${import.meta.dirname}/server.mjs`,
    listen.client,
    listen.peer,
    data,
    ...(number === 1 ? [] : [nodes[0].peer]),
  ],
  objects: {
    set: {
      add: async (node, { key, value }, signal) => void (await ask(node, `add/${key}/${value}`, signal)),
      async read(node, { key }, signal) {
        const log = await ask(node, showsReads ? 'local' : 'latest', signal);
        return log.filter((entry) => entry[0] === key).map((entry) => entry[1]);
      },
    },
  },
  ...(!showsReads && {
    status: async (node, signal) => ({ commitIndex: (await ask(node, 'local', signal)).length }),
  }),
});
