// The files to which the Antithesis SDKs write assertions. Some SDKs truncate the file on load, so each process start gets
// its own.

import { readdir, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Node } from '../../core/environment.ts';

export const assertionVariable = 'ANTITHESIS_SDK_LOCAL_OUTPUT';

/** The simulator exempts files with this prefix from power loss. */
const prefix = 'faultline-assertions-';
const containerDirectory = '/tmp';

type Place = Pick<Node, 'dataDirectory' | 'logFiles' | 'run'>;

/** Outside the data directory, which faults wipe and fill. */
export function assertionFile(node: Place, start: number): string {
  return join(localDirectory(node) ?? containerDirectory, `${prefix}${start}.jsonl`);
}

/** Concatenates the output from all of the node's starts. */
export async function readAssertionOutput(node: Place): Promise<string> {
  const directory = localDirectory(node);
  if (directory === undefined) {
    const script = `for file in ${containerDirectory}/${prefix}*; do [ ! -e "$file" ] || { cat "$file"; echo; }; done`;
    return (await node.run?.({ argv: ['sh', '-c', script] })) ?? '';
  }
  const names = (await readdir(directory)).filter((name) => name.startsWith(prefix));
  names.sort(new Intl.Collator('en', { numeric: true }).compare);
  return (await Promise.all(names.map((name) => readFile(join(directory, name), 'utf8')))).join('\n');
}

/** The node's subdirectory of the run directory; undefined if the node runs in a container. */
function localDirectory({ dataDirectory, logFiles }: Place): string | undefined {
  const directory = dirname(dataDirectory);
  return logFiles.some((file) => dirname(file) === directory) ? directory : undefined;
}
