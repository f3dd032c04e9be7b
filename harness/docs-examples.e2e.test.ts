// The examples in the documents for users are run with the installed package, and print what stands there.

import { mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { isInstalled } from './cli/end-to-end/compiled-tool.fixture.ts';
import { beginsAs, exampleNodeOf, readPages, root, sessionsOf } from './documents.fixture.ts';
import { installPackage, installTimeoutMs } from './package.fixture.ts';

// These pages need Docker or change their files as they go, and have their own tests in cli/end-to-end/.
const testedElsewhere = [
  'docs/tutorial.md',
  'docs/causes-and-findings.md',
  'docs/compose.md',
  'docs/docker.md',
];
const pages = readPages().filter(({ path }) => !testedElsewhere.includes(path));
const sessions = pages.flatMap((page) => sessionsOf(page).map((session) => ({ ...session, page })));
const requests = sessions.filter(({ command }) => command.startsWith('curl '));
const programs = sessions.filter(({ command }) => !command.startsWith('curl '));
const files = pages.flatMap(({ blocks }) =>
  blocks.flatMap(({ file, text }) => (file === undefined ? [] : [{ file, text }])),
);

/** The tools that a command needs, by a part of its text. */
const toolsByExample = {
  './redis-': 'redis-server',
  'redis-python.mjs': 'python3',
  'redis-tls.mjs': 'openssl',
  'etcd-status.mjs': 'etcd',
  'status samples': 'etcd',
};

let directory = '';
let bin = '';

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'faultline-docs-'));
  ({ bin } = await installPackage(directory));
  await symlink(join(root, 'node_modules/vitest'), join(directory, 'node_modules/vitest'));
  expect(new Set(files.map(({ file }) => file)).size, 'each file of an example has its own name').toBe(
    files.length,
  );
  for (const { file, text } of files) await writeFile(join(directory, file), text);
}, installTimeoutMs);
afterAll(() => rm(directory, { recursive: true, force: true }));

it.for(programs)('$page.path: $command', async ({ page, command, output }, { skip }) => {
  for (const [part, tool] of Object.entries(toolsByExample))
    if (command.includes(part) && !isInstalled(tool)) skip(`${tool} is not installed`);
  await writeFile(join(directory, 'example-node.mjs'), exampleNodeOf(page));
  const [program = '', ...args] = wordsOf(command.replace('npx ', ''));
  const run = execa({ cwd: directory, reject: false });
  const { stdout } = await (program === 'faultline' ? run('node', [bin, ...args]) : run(program, args));
  expectOutput(stdout, output);
});

it('programs and stores have the types of the package', async () => {
  expect(await compile()).toBe('');
});

it('a register answers as its page says', async () => {
  const cluster = execa('node', [bin, 'cluster', 'up', '--nodes', '1']);
  let url = '';
  for await (const line of cluster) {
    url ||= /http:\S+/.exec(line)?.[0] ?? '';
    if (!line.startsWith('Ctrl-C')) continue;
    try {
      for (const { command, output } of requests) expectOutput(await curl(command, url), output);
    } finally {
      cluster.kill('SIGTERM');
    }
  }
  expect(url).not.toBe('');
});

/** What the compiler says of the examples in JavaScript. */
async function compile(): Promise<string> {
  const flags =
    '--noEmit --strict --noImplicitAny false --allowJs --checkJs --skipLibCheck --module nodenext --target es2023';
  const words = [
    join(root, 'node_modules/typescript/bin/tsc'),
    ...flags.split(' '),
    '--types',
    'node',
    '--typeRoots',
    join(root, 'node_modules/@types'),
    ...files.map(({ file }) => file).filter((file) => file.endsWith('.mjs')),
  ];
  return (await execa('node', words, { cwd: directory, reject: false })).stdout;
}

/** `…` in a document stands for any text, and so does what follows its last line. */
function expectOutput(output: string, expected: string): void {
  if (!beginsAs(output, expected)) expect(output).toBe(expected);
}

function wordsOf(command: string): string[] {
  const parts = command.matchAll(/'([^']*)'|"([^"]*)"|(\S+)/g);
  return [...parts].map(([, single, double, plain]) => single ?? double ?? plain ?? '');
}

/** Does what curl would do, which not every machine has. */
async function curl(command: string, url: string): Promise<string> {
  const words = wordsOf(command.replace('$N1', url));
  const valueOf = (flag: string) => (words.includes(flag) ? words[words.indexOf(flag) + 1] : undefined);
  const body = valueOf('-d');
  const method = valueOf('-X') ?? (body === undefined ? 'GET' : 'POST');
  const target = words.find((word) => word.startsWith('http:')) ?? '';
  return (await fetch(target, { method, ...(body === undefined ? {} : { body }) })).text();
}
