// An adapter for the stores of stores.c, whose binary lies beside this file. A number encodes both the key and the element.
import { once } from 'node:events';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';

const elementsPerKey = 1_000_000;

/** The workload's keys are `s1`, `s2` and so on. Any other key is 0. */
const keyNumber = (key) => Number(/^s(\d+)$/.exec(key)?.[1] ?? 0);

async function request({ socket, lines }, text) {
  socket.write(`${text}\n`);
  const { value, done } = await lines.next();
  if (done) throw new Error('the connection was closed');
  return value.split(' ').filter(Boolean).map(Number);
}

export default (pattern, form) => ({
  name: `${pattern}-${form}`,
  neverLogged: [/^panic/],
  start: ({ listen, data }) => [
    'env',
    '-C',
    data,
    `${import.meta.dirname}/stores`,
    'serve',
    pattern,
    form,
    ...listen.client.split(':'),
  ],
  async connect({ host, port }) {
    const socket = connect(port, host);
    await once(socket, 'connect');
    socket.on('error', () => {});
    return { socket, lines: createInterface({ input: socket })[Symbol.asyncIterator]() };
  },
  disconnect: ({ socket }) => socket.destroy(),
  objects: {
    set: {
      async add(client, { key, value }) {
        await request(client, `add ${keyNumber(key) * elementsPerKey + value}`);
      },
      async read(client, { key }) {
        const numbers = await request(client, 'read');
        return numbers
          .filter((number) => Math.floor(number / elementsPerKey) === keyNumber(key))
          .map((number) => number % elementsPerKey);
      },
    },
  },
});
