// The file that connects a store, as `faultline init` writes it to begin with.

import { type ClientLanguage, type ClientProgram, clientPrograms } from './clients.ts';
import { type FirstObjectName, firstObjects } from './objects.ts';

export function storeFile(language: ClientLanguage, object: FirstObjectName): string {
  const program: ClientProgram | undefined = clientPrograms[language];
  const names = Object.keys(firstObjects[object].calls);
  const [imports, clients] =
    program === undefined
      ? ['', functions(object, names)]
      : [
          program.before === undefined ? '' : "import { execFileSync } from 'node:child_process';\n\n",
          `  // The program that makes the calls: one process for each client.
  client: ({ url }) => ${program.command},
  objects: { ${object}: [${names.map((name) => `'${name}'`).join(', ')}] },
`,
        ];
  return `// Connects a store to Faultline.
${imports}const folder = import.meta.dirname;
${program?.before ?? ''}${program === undefined ? send : ''}
export default {
  name: 'my-store',
  // The program of one node and its arguments: replace them by those of your store. Addresses are host:port.
  start: ({ number, listen, nodes, data }) => [
    process.execPath,
    \`\${folder}/example-node.mjs\`,
    ...[listen.client, data, number === 1 ? '' : nodes[0].client],
  ],
${clients}};
`;
}

const send = `
/** Makes one call, once. An error leaves open whether it happened. */
async function send({ url }, call, signal) {
  const reply = await fetch(url, { method: 'POST', body: JSON.stringify(call), signal });
  if (!reply.ok) throw new Error(\`HTTP \${reply.status}\`);
  return reply.json();
}
`;

function functions(object: string, names: readonly string[]): string {
  return `  // What clients do. A call is { f, key, value }: replace \`send\` by functions that use your client library.
  objects: { ${object}: { ${names.map((name) => `${name}: send`).join(', ')} } },
`;
}
