// The examples in the documents for users are run with the installed package, and give the output and the verdict's exit code that stand there.

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { readPages, sectionsOf } from './documents.fixture.ts';
import {
  dockerSections,
  examplesOf,
  installForExamples,
  isWalkthrough,
  missingToolOf,
  runAsShown,
  typeErrorsOf,
  withoutRerun,
  wordsOf,
  writeFiles,
} from './examples.fixture.ts';
import { installTimeoutMs } from './package.fixture.ts';
import { expectShown, updatesDocs } from './shown-output.fixture.ts';

// These change their files as they go, and have their own test in cli/end-to-end/, as have those that need Docker.
const testedElsewhere = ['docs/causes.md', 'docs/reference/causes.md', ...dockerSections];
const sections = readPages()
  .flatMap(sectionsOf)
  .filter(({ path }) => !isWalkthrough(path) && !testedElsewhere.some((each) => path.startsWith(each)));
const sessions = examplesOf(sections);
const requests = sessions.filter(({ command }) => command.startsWith('curl '));
const programs = sessions.filter(({ command }) => !command.startsWith('curl '));
const files = sections.flatMap(({ blocks }) =>
  blocks.flatMap(({ file, text }) => (file === undefined ? [] : [{ file, text }])),
);

let directory = '';
let bin = '';

const modules = files.map(({ file }) => file).filter((file) => /\.m?[jt]s$/.test(file));

async function writeSharedFiles(): Promise<void> {
  for (const { file, text } of files) await writeFile(join(directory, file), text);
}

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'faultline-docs-'));
  bin = await installForExamples(directory);
  expect(new Set(files.map(({ file }) => file)).size, 'each file of an example has its own name').toBe(
    files.length,
  );
}, installTimeoutMs);
afterAll(() => rm(directory, { recursive: true, force: true }));

it.for(programs)('$source: $command', async (example, { skip }) => {
  const tool = missingToolOf(example);
  if (tool !== undefined) skip(`${tool} is not installed`);
  // A command that names no system would test another page's store.
  if (/^faultline (?:test|fuzz|gate|scorecard) (?!.*--system )/.test(example.command))
    for (const name of modules) await rm(join(directory, name), { force: true });
  else await writeSharedFiles();
  await writeFiles(directory, example.files);
  const command = updatesDocs ? example.command : withoutRerun(example);
  const { exitCode, stdout, stderr } = await runAsShown(command, directory, bin);
  expectShown(example, stdout);
  expect(exitCode, stderr).toBe(example.exitCode);
});

it('programs and stores have the types of the package', async () => {
  await writeSharedFiles();
  expect(
    await typeErrorsOf(
      directory,
      files.map(({ file }) => file),
    ),
  ).toBe('');
});

it('a register answers as its page says', async () => {
  // After SIGTERM it checks its history, which may take long on a busy machine.
  const options = { cwd: directory, forceKillAfterDelay: false } as const;
  const cluster = execa('node', [bin, 'cluster', 'up', '--nodes', '1', '--system', 'register'], options);
  let url = '';
  for await (const line of cluster) {
    url ||= /http:\S+/.exec(line)?.[0] ?? '';
    if (!line.startsWith('Ctrl-C')) continue;
    try {
      for (const request of requests) expectShown(request, await curl(request.command, url));
    } finally {
      cluster.kill('SIGTERM');
    }
  }
  expect(url).not.toBe('');
});

/** Does what curl would do, which not every machine has. */
async function curl(command: string, url: string): Promise<string> {
  const words = wordsOf(command.replace('$N1', url));
  const valueOf = (flag: string) => (words.includes(flag) ? words[words.indexOf(flag) + 1] : undefined);
  const body = valueOf('-d');
  const method = valueOf('-X') ?? (body === undefined ? 'GET' : 'POST');
  const target = words.find((word) => word.startsWith('http:')) ?? '';
  return (await fetch(target, { method, ...(body === undefined ? {} : { body }) })).text();
}
