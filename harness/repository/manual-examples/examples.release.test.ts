// The examples of the last release give their documented results with today's package.

import { randomUUID } from 'node:crypto';
import { execa } from 'execa';
import { beforeAll, describe, expect, it, type TestContext } from 'vitest';
import { lacksCompose } from '../../../docker/compose/compose.fixture.ts';
import { dockerOrSkip } from '../../../docker/engine.fixture.ts';
import { helperImage } from '../../../docker/images/helper-image.fixture.ts';
import { workplace } from '../../cli/end-to-end/compiled-tool.fixture.ts';
import { beginsAs } from '../documents.fixture.ts';
import {
  type Example,
  installForExamples,
  missingToolOf,
  runCommand,
  startsNodes,
  withoutRerun,
  writeExample,
} from '../examples.fixture.ts';
import { installTimeoutMs } from '../package.fixture.ts';
import { readKeptExamples, titled, without } from './kept-examples.fixture.ts';
import { manualExamples } from './offered-examples.fixture.ts';

// examples.e2e.test.ts runs the others in full.
const needingNodes = readKeptExamples().filter(startsNodes);
// The manual's own tests run those that it still has, and expect the same results.
const examples = without(needingNodes, manualExamples());

let project = '';
let bin = '';

beforeAll(async () => {
  const place = await workplace();
  project = place.path;
  bin = await installForExamples(project);
  return () => place[Symbol.asyncDispose]();
}, installTimeoutMs);

describe('an example of the last release', () => {
  it.for(titled(examples))('%s', async ([, kept], context) => {
    const tool = missingToolOf(kept);
    if (tool !== undefined) context.skip(`${tool} is not installed`);
    const example =
      'Dockerfile' in kept.files || 'compose.yaml' in kept.files ? await withTestImages(kept, context) : kept;
    const cwd = await writeExample(project, example);
    for (const command of example.setup) {
      const { exitCode, stderr } = await runCommand(command, cwd, bin);
      expect(exitCode, stderr).toBe(0);
    }
    const { exitCode, stdout, stderr } = await runCommand(withoutRerun(example), cwd, bin);
    expect(exitCode, `${stdout}\n${stderr}`).toBe(example.exitCode);
    expect(beginsAs(stdout, example.output), `expected ${example.output}, but got ${stdout}`).toBe(true);
  });
});

/** Replaces the example's images with ones that need no registry, and that no user of this machine has. */
async function withTestImages(example: Example, { skip, onTestFinished }: TestContext): Promise<Example> {
  const engine = await dockerOrSkip();
  if ('reason' in engine) return skip(engine.reason);
  if ('compose.yaml' in example.files && (await lacksCompose(example.source)))
    skip('Docker Compose 2 is not installed');
  const { name } = await helperImage(engine);
  const tag = `faultline-example-${randomUUID()}:1.4`;
  onTestFinished(async () => {
    await execa('docker', ['image', 'rm', tag], { reject: false });
  });
  return JSON.parse(
    JSON.stringify(example)
      .replaceAll(/node:\d+/g, name)
      .replaceAll('my-store:1.4', tag),
  ) as Example;
}
