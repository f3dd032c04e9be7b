// The examples that the manual and `init` of the last release offered. `testdata/examples.json` lists them, and `testdata/files/`
// has their files, named by their digests.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { root } from '../documents.fixture.ts';
import { type Example, type Files, writeFiles } from '../examples.fixture.ts';

const directory = join(root, 'harness/repository/manual-examples/testdata');
const listFile = join(directory, 'examples.json');

export function readKeptExamples(): readonly Example[] {
  const list = JSON.parse(readFileSync(listFile, 'utf8')) as readonly Example[];
  return list.map((example) => ({ ...example, files: mapFiles(example.files, readKeptFile) }));
}

/** The rows of a table of tests. */
export function titled(examples: readonly Example[]): (readonly [title: string, Example])[] {
  return examples.map((each) => [`${each.source}: ${each.command}`, each]);
}

/** Replaces the kept examples. */
export async function keepExamples(examples: readonly Example[]): Promise<void> {
  await rm(directory, { recursive: true, force: true });
  for (const { files } of examples)
    for (const [name, text] of Object.entries(files))
      await writeFiles(join(directory, 'files'), { [keptName(name, text)]: text });
  const list = examples.map((example) => ({
    ...example,
    files: mapFiles(example.files, keptName),
    output: keptOutput(example),
  }));
  await writeFile(listFile, `${JSON.stringify(list, undefined, 2)}\n`);
}

/** Leaves out each example that has the same files, commands and result as one of `others`. */
export function without(examples: readonly Example[], others: readonly Example[]): readonly Example[] {
  const known = new Set(others.map(identityOf));
  return examples.filter((example) => !known.has(identityOf(example)));
}

function identityOf(example: Example): string {
  const { files, setup, command, exitCode } = example;
  return JSON.stringify([mapFiles(files, keptName), setup, command, exitCode, keptOutput(example)]);
}

/** Faultline's sentences may improve, but a user's program must print what it did. */
function keptOutput({ command, output }: Example): string {
  return command.startsWith('node ') ? output : '';
}

function keptName(name: string, text: string): string {
  return `${createHash('sha256').update(text).digest('hex').slice(0, 8)}-${name}`;
}

function readKeptFile(name: string, kept: string): string {
  const text = readFileSync(join(directory, 'files', kept), 'utf8');
  if (keptName(name, text) !== kept)
    throw new Error(`${kept} was edited; restore it, because users have this file as it was released`);
  return text;
}

function mapFiles(files: Files, map: (name: string, value: string) => string): Files {
  return Object.fromEntries(Object.entries(files).map(([name, value]) => [name, map(name, value)]));
}
