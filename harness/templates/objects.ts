// The kinds of objects for which `faultline init` writes a store, with their calls as the example node answers them.

export interface FirstObject {
  /** For the question in the terminal. */
  readonly about: string;
  /** The text of functions from the value of a key and the argument of the call to the new value and the answer. */
  readonly calls: Readonly<Record<string, string>>;
}

export const firstObjects = {
  register: {
    about: 'a value for each key: a key-value store, a table, a cache',
    calls: {
      read: '(now) => [now, now]',
      write: '(_now, value) => [value]',
      cas: '(now, [from, to]) => (now === from ? [to, true] : [now, false])',
    },
  },
  set: {
    about: 'elements that must not get lost: rows, documents, events',
    calls: { add: '(now = [], value) => [[...now, value]]', read: '(now = []) => [now, now]' },
  },
  queue: {
    about: 'messages or jobs, each handed out once',
    calls: {
      enqueue: '(now = [], value) => [[...now, value]]',
      dequeue: '(now = []) => [now.slice(1), now[0]]',
    },
  },
  lock: {
    about: 'a lock with one holder at a time',
    calls: {
      acquire: '(now = null, owner) => (now === null ? [owner] : [now, false])',
      release: '(now = null, owner) => (now === owner ? [null] : [now, false])',
    },
  },
  counter: {
    about: 'a number that grows by what is added',
    calls: { add: '(now = 0, amount) => [now + amount, now + amount]', read: '(now = 0) => [now, now]' },
  },
} as const satisfies Readonly<Record<string, FirstObject>>;

export type FirstObjectName = keyof typeof firstObjects;

/** A small store to begin with. The first node has the data, and the others pass their calls on to it. */
export function exampleNode(object: FirstObjectName): string {
  const calls = Object.entries(firstObjects[object].calls).map(([f, does]) => `  ${f}: ${does},`);
  return `// A node of a small store, to try the other files with. Replace it by a node of your own store in store.mjs.
import { existsSync, openSync, readFileSync, writeSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

// Where to listen, the folder for data, and the address of the first node, which has the data.
const [listen, folder, first] = process.argv.slice(2);

/** What each call makes of the value of its key, and what it answers. */
const calls = {
${calls.join('\n')}
};

const values = new Map();
function apply({ f, key, value }) {
  const [next, answer = null] = calls[f](values.get(key), value);
  values.set(key, next);
  return JSON.stringify(answer);
}

// Each call is on the disk before it is answered, so that a killed node loses nothing.
const log = \`\${folder}/calls.jsonl\`;
if (existsSync(log)) readFileSync(log, 'utf8').trim().split('\\n').filter(Boolean).forEach((line) => apply(JSON.parse(line)));
const disk = openSync(log, 'as');

async function answer(body) {
  if (first) return (await fetch(\`http://\${first}\`, { method: 'POST', body })).text();
  writeSync(disk, \`\${body}\\n\`);
  return apply(JSON.parse(body));
}

const [host, port] = listen.split(':');
createServer(async (request, response) => {
  try {
    response.end(await answer(await text(request)));
  } catch (error) {
    response.writeHead(500).end(String(error));
  }
}).listen(Number(port), host);
`;
}
