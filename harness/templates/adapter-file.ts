// The adapter that `faultline init` writes. For a register in JavaScript, it is the first example of the manual.

import { type ClientLanguage, type ClientProcess, clientProcesses } from './clients.ts';
import { type FirstObjectName, firstObjects } from './objects.ts';

const start = `  // The command that runs one node. Replace it with your own server.
  // It runs in a directory of its own, so paths must be absolute.
  // Addresses are host:port, and \`data\` is a directory that survives a kill.
  start: ({ number, listen, nodes, data }) => [
    process.execPath,
    \`\${import.meta.dirname}/example-node.mjs\`,
    listen.client,
    data,
    ...(number === 1 ? [] : [nodes[0].client]),
  ],
`;

const fixedPrimary = `  // Remove this line if another node can take over when the primary fails.
  fixedPrimary: true,
`;

const maxValueBytes = `  // One fuzz trial writes strings of up to this size in place of integers.
  // Remove this line if your store holds only numbers.
  maxValueBytes: 1_000_000,
`;

const clientRegister = `  // With this, Faultline checks that deleted keys stay deleted.
  delete: true,
${maxValueBytes}`;

const registerFunctions = `  // read returns the value, or null if the key is absent.
  read: ({ url }, key, signal) => request(url, { f: 'read', key }, signal),
  // write gets an integer, and returns once the store has acknowledged it.
  write: ({ url }, key, value, signal) =>
    request(url, { f: 'write', key, value }, signal),
  // cas is optional, and returns whether it swapped.
  cas: ({ url }, key, from, to, signal) =>
    request(url, { f: 'cas', key, value: [from, to] }, signal),
  // delete is optional. With it, Faultline checks that deleted keys stay deleted.
  delete: ({ url }, key, signal) => request(url, { f: 'delete', key }, signal),
${maxValueBytes}`;

const definite = `  // After an error, an operation may still have taken effect, so its outcome is
  // unknown (info). List only the errors that guarantee it did not (fail). The
  // example node returns 503 only for a request that it has not forwarded.
  definite: [503],
`;

const noDefinite = `  // After an error, an operation may still have taken effect, so its outcome is
  // unknown (info). List only the errors that guarantee it did not (fail).
  definite: [],
`;

const leaderHints = `  // If only the leader serves, as in most Raft stores, list a follower's refusal
  // in \`definite\`, such as 421 or 'not the leader', and add these two fields.
  // With them, clients find the leader, and faults aim at it.
  // clientsFollowLeader: true,
  // leads: async ({ url }, signal) =>
  //   (await (await fetch(\`\${url}/status\`, { signal })).json()).role === 'leader',
  // For a Raft store: check the protocol's rules on its messages.
  // raft: true,
`;

export function adapterFile(
  language: ClientLanguage,
  object: FirstObjectName,
  /** Replaces the members that start the example node. */
  startMembers?: string,
): { readonly path: string; readonly text: string } {
  const client: ClientProcess | undefined = clientProcesses[language];
  const isTyped = language === 'typescript';
  const calls = Object.keys(firstObjects[object].calls);
  const members =
    client === undefined
      ? [
          object === 'register' ? registerFunctions : objectFunctions(object, calls),
          startMembers === undefined ? definite : noDefinite,
          leaderHints,
        ]
      : [clientCommand(client, object, calls)];
  const exampleStart = isTyped ? start.replace('nodes[0]', 'nodes[0]!') : start;
  // The extension .mts is an ES module in any project.
  const path = isTyped ? 'store.mts' : 'store.mjs';
  const text = `// ${path}
${isTyped ? "import { defineAdapter } from 'faultline';\n\n" : ''}${client?.build ?? ''}export default ${isTyped ? 'defineAdapter(' : ''}{
  name: 'my-store',

${[startMembers ?? exampleStart + fixedPrimary, ...members].join('\n')}}${isTyped ? ')' : ''};
${client === undefined ? requestFunction(isTyped) : ''}`;
  return { path, text };
}

function objectFunctions(object: string, calls: readonly string[]): string {
  return `  // One function per operation. \`op\` is { f, key, value }.
  objects: {
    ${object}: {
${calls.map((f) => `      ${f}: ({ url }, op, signal) => request(url, op, signal),\n`).join('')}    },
  },
`;
}

function clientCommand({ command, path }: ClientProcess, object: string, calls: readonly string[]): string {
  return `  // The command that runs one client, and the operations that it supports.
  // ${path} decides which errors are definite.
  client: ({ url }) => ${command},
  objects: { ${object}: [${calls.map((f) => `'${f}'`).join(', ')}] },
${object === 'register' ? clientRegister : ''}`;
}

function requestFunction(isTyped: boolean): string {
  const signature = isTyped ? '<T>(url: string, op: object, signal: AbortSignal)' : '(url, op, signal)';
  return `
// Replace this with your client library, and turn off its retries.
export async function request${signature} {
  const body = JSON.stringify(op);
  const reply = await fetch(url, { method: 'POST', body, signal });
  if (reply.ok) return ${isTyped ? '(await reply.json()) as T' : 'JSON.parse(await reply.text())'};
  throw Object.assign(new Error(await reply.text()), { status: reply.status });
}
`;
}

/** The adapter for `--object actions`. As written, it tests the example node of a set. */
export function actionsFile(
  isTyped: boolean,
  startMembers?: string,
): { readonly path: string; readonly text: string } {
  const typed = (code: string): string => (isTyped ? code : '');
  const path = isTyped ? 'store.mts' : 'store.mjs';
  const list = `await request${typed('<number[]>')}(url, { f: 'read', key: 'orders' }, signal)`;
  const text = `// ${path}
import assert from 'node:assert/strict';
${typed("import { defineAdapter } from 'faultline';\n")}
export default ${typed('defineAdapter(')}{
  name: 'my-service',

${startMembers ?? start.replace('nodes[0]', `nodes[0]${typed('!')}`)}
  // What the test remembers. Each run gets its own.
  state: () => ({ accepted: []${typed(' as number[]')} }),

  // Lost connections, timeouts and HTTP 5xx are outage errors, after which a
  // call's outcome is unknown. List any others here, such as 429 or /no leader/.
  // Every other error is a violation, as is a failed assertion.
  outageErrors: [],

  // What clients do, concurrently and under faults.
  actions: {
    async order({ url }, { id, state }, signal) {
      await request(url, { f: 'add', key: 'orders', value: id }, signal);
      state.accepted.push(id);
    },
  },

  // Checked throughout the run, and at its end.
  always: {
    async 'no order is listed twice'({ url }, _context, signal) {
      const orders = ${list};
      assert.equal(orders.length, new Set(orders).size);
    },
  },

  // Retried after the last heal, for up to two minutes.
  eventually: {
    async 'every accepted order is listed'({ url }, { state }, signal) {
      const orders = ${list};
      assert.deepEqual(state.accepted.filter((id) => !orders.includes(id)), []);
    },
  },
}${typed(')')};
${requestFunction(isTyped)}`;
  return { path, text };
}
