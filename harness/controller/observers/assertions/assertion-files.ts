// The files to which the Antithesis SDKs write assertions. Some SDKs truncate the file on load, so each process start gets
// its own, and a file is renamed once it exists: its writer keeps it open, and a child process that loads the SDK creates another.

import { readdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { outputPrefixes } from '../../../core/output-files.ts';
import {
  OutputCopies,
  type OutputNode,
  outputDirectory,
  runsInContainer,
} from '../../../run-directory/node-output.ts';

export const assertionVariable = 'ANTITHESIS_SDK_LOCAL_OUTPUT';

const prefix = outputPrefixes.assertions;

export function assertionFile(node: OutputNode, start: number): string {
  return join(outputDirectory(node), `${prefix}${start}.jsonl`);
}

/** Concatenates the output from all of the node's starts. */
export async function readAssertionOutput(node: OutputNode): Promise<string> {
  using copies = new OutputCopies();
  const directory = runsInContainer(node) ? await copies.add(node, prefix) : outputDirectory(node);
  // Synchronous, so that it takes no part in the scheduling of a simulated run.
  const names = readdirSync(directory).filter((name) => name.startsWith(prefix));
  names.sort(new Intl.Collator('en', { numeric: true }).compare);
  return names.map((name) => readFileSync(join(directory, name), 'utf8')).join('\n');
}

/** Renames the node's new files by appending `suffix`. Resolves to whether the node has any assertion file. */
export async function setAssertionFilesAside(node: OutputNode, suffix: number): Promise<boolean> {
  const directory = outputDirectory(node);
  if (runsInContainer(node)) {
    const files = `${directory}/${prefix}*`;
    const script = `for file in ${files}.jsonl; do [ ! -e "$file" ] || mv "$file" "$file.${suffix}"; done; echo ${files}`;
    return (await node.run?.({ argv: ['sh', '-c', script] }))?.includes('*') === false;
  }
  const names = readdirSync(directory).filter((name) => name.startsWith(prefix));
  for (const name of names.filter((each) => each.endsWith('.jsonl')))
    renameSync(join(directory, name), join(directory, `${name}.${suffix}`));
  return names.length > 0;
}
