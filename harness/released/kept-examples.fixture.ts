// The examples that released versions offered. `testdata/VERSION.json` lists those that were new in a version, and
// `testdata/files/` has their files, named by their digests.

import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { root } from '../repository/documents.fixture.ts';
import { type Example, type Files, writeFiles } from '../repository/examples.fixture.ts';

const directory = join(root, 'harness/released/testdata');

export interface KeptExample extends Example {
  /** The first version that offered it. */
  readonly version: string;
}

/** Oldest first. */
export function readKeptExamples(): readonly KeptExample[] {
  const lists = readdirSync(directory)
    .filter((name) => name.endsWith('.json'))
    .toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  return lists.flatMap((list) =>
    (JSON.parse(readFileSync(join(directory, list), 'utf8')) as readonly Example[]).map((example) => ({
      ...example,
      version: basename(list, '.json'),
      files: mapFiles(example.files, readKeptFile),
    })),
  );
}

/** The rows of a table of tests. */
export function titled(examples: readonly KeptExample[]): (readonly [title: string, KeptExample])[] {
  return examples.map((each) => [`${each.version}, ${each.source}: ${each.command}`, each]);
}

/** Keeps the examples that no other version has. Returns how many those are. */
export async function keepExamples(version: string, examples: readonly Example[]): Promise<number> {
  const added = without(
    examples,
    readKeptExamples().filter((kept) => kept.version !== version),
  );
  for (const { files } of added)
    for (const [name, text] of Object.entries(files))
      await writeFiles(join(directory, 'files'), { [keptName(name, text)]: text });
  const list = added.map((example) => ({
    ...example,
    files: mapFiles(example.files, keptName),
    output: keptOutput(example),
  }));
  await writeFile(join(directory, `${version}.json`), `${JSON.stringify(list, undefined, 2)}\n`);
  return added.length;
}

/** Leaves out each example that has the same files, commands and result as one of `others`. */
export function without<Kind extends Example>(
  examples: readonly Kind[],
  others: readonly Example[],
): readonly Kind[] {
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
