// The adapters, configuration files and library programs that this version's manual and `init` offer.

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { systems } from '../../../cluster/systems/registry.ts';
import { workplace } from '../../cli/end-to-end/compiled-tool.fixture.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { firstObjects } from '../../templates/objects.ts';
import { readPages, sectionsOf } from '../documents.fixture.ts';
import { type Example, examplesOf, type Files, isWalkthrough } from '../examples.fixture.ts';

/** Leaves out commands that depend on an earlier one, such as `why`, or `test` in the project that `init` wrote. */
export function manualExamples(): readonly Example[] {
  const standsAlone = /^(?:faultline (?:test |check |gate\b)|node |vitest )/;
  const sections = readPages()
    .flatMap(sectionsOf)
    .filter(({ path }) => !isWalkthrough(path));
  return examplesOf(sections).filter(({ command }) => standsAlone.test(command));
}

const shortRun = '--env sim --time-limit 8s --nemesis-interval 1s --rate 10';

/** A new project runs the test in its configuration file. */
const projects = [
  ...[...Object.keys(firstObjects), 'actions'].map((object) => `--object ${object}`),
  ...['typescript', 'python', 'go'].map((language) => `--language ${language}`),
].map((args) => ({ args, command: `faultline test ${shortRun}` }));

/** Variants of a system share its file. */
const bundled = systems.filter(
  ({ file }, index) => file !== undefined && systems.findIndex((each) => each.file === file) === index,
);

/** Most bundled systems need a container, so their copies are only loaded and planned. */
const copies = bundled.map(({ name }) => ({
  args: name,
  command: ['etcd', 'redis'].includes(name)
    ? `faultline test register --system ./${name}.mjs --nodes 1 --nemesis kill --seed 1 ${shortRun}`
    : `faultline gate --system ./${name}.mjs --env docker --dry-run`,
}));

export async function initExamples(): Promise<readonly Example[]> {
  const wholeGate = { args: '--object register', command: 'faultline gate --dry-run' };
  const examples: Example[] = [];
  for (const { args, command } of [...projects, wholeGate, ...copies]) {
    const files = await filesOfInit(args);
    const source = `faultline init ${args}`;
    examples.push({ source, files, setup: [], command, exitCode: exitCodes.valid, output: '' });
  }
  return examples;
}

async function filesOfInit(args: string): Promise<Files> {
  await using place = await workplace();
  const { failed, stderr } = await place.start('init', ...args.split(' '));
  if (failed) throw new Error(`faultline init ${args} failed: ${stderr}`);
  const names = (await readdir(place.path)).filter((name) => name !== '.gitignore');
  const read = async (name: string) => [name, await readFile(join(place.path, name), 'utf8')] as const;
  return Object.fromEntries(await Promise.all(names.map(read)));
}
