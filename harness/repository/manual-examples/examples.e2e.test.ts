// Today's code accepts every example of the last release. No node starts here: examples.release.test.ts runs them in full.

import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { lacksCompose } from '../../../docker/compose/compose.fixture.ts';
import { workplace } from '../../cli/end-to-end/compiled-tool.fixture.ts';
import { runIn } from '../../cli/end-to-end/tool-in-process.fixture.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { whyNoSimulator } from '../../simulator/launch.ts';
import {
  type Example,
  installForExamples,
  runCommand,
  startsNodes,
  typeErrorsOf,
  wordsOf,
  writeExample,
} from '../examples.fixture.ts';
import { installTimeoutMs } from '../package.fixture.ts';
import { readKeptExamples, titled } from './kept-examples.fixture.ts';

const kept = readKeptExamples();
// A program that uses the library has no dry run, so only its types are checked.
const commands = kept.filter(({ command }) => command.startsWith('faultline '));

let project = '';
let bin = '';

beforeAll(async () => {
  const place = await workplace();
  project = place.path;
  bin = await installForExamples(project);
  // A gate would compile it in the middle of a test.
  await whyNoSimulator();
  return () => place[Symbol.asyncDispose]();
}, installTimeoutMs);

it.for(titled(commands))('%s', async ([, example], { skip }) => {
  if ('compose.yaml' in example.files && (await lacksCompose(example.source)))
    skip('Docker Compose 2 is not installed');
  const isDry = startsNodes(example);
  const { exitCode, stdout, stderr } = await run(
    isDry ? { ...example, command: `${example.command} --dry-run` } : example,
  );
  expect(exitCode, `${stdout}\n${stderr}`).toBe(isDry ? exitCodes.valid : example.exitCode);
});

it('the examples have the types of the package', async () => {
  const paths: string[] = [];
  for (const example of kept) {
    const directory = await writeExample(project, example);
    // The JavaScript that `init` writes, such as the example node, is not meant to compile.
    const names = Object.keys(example.files).filter((name) =>
      example.source.endsWith('.md') ? name !== 'example-node.mjs' : name.endsWith('.mts'),
    );
    paths.push(...names.map((name) => join(directory, name)));
  }
  expect(await typeErrorsOf(project, paths)).toBe('');
});

/** In this process where possible. A TypeScript file installs loader hooks, which would outlast the test. */
async function run(example: Example) {
  const directory = await writeExample(project, example);
  return Object.keys(example.files).some((name) => name.endsWith('.mts'))
    ? runCommand(example.command, directory, bin)
    : runIn(directory, wordsOf(example.command).slice(1));
}
