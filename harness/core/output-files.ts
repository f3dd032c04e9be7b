// The files that nodes write for Faultline. They are not the store's data, so no disk fault applies to them.

import { posix } from 'node:path';
import type { Node } from '../api/node.ts';
import { EnvironmentError } from './errors.ts';
import { quoted } from './process/shell.ts';

/** How their names begin. The simulator has the same list in `isHarnessOutput`. */
export const outputPrefixes = { assertions: 'faultline-assertions-', raft: 'faultline-raft-' } as const;

export function isOutputFile(path: string): boolean {
  return Object.values(outputPrefixes).some((prefix) => posix.basename(path).startsWith(prefix));
}

/** The files directly in a node's directory whose names begin with a prefix. */
export interface FileSet {
  readonly directory: string;
  readonly prefix: string;
}

/** Their names. `run` runs a shell script on the node, and returns its output. */
export async function listFiles(
  { directory, prefix }: FileSet,
  run: (script: string) => Promise<string>,
): Promise<readonly string[]> {
  const pattern = `${quoted(`${directory}/${prefix}`)}*`;
  const output = await run(`for file in ${pattern}; do [ ! -f "$file" ] || echo "$file"; done`);
  return output
    .split('\n')
    .map((path) => posix.basename(path))
    .filter((name) => name.startsWith(prefix));
}

/** A user's own environment may limit a command's output to a megabyte. */
const blockBytes = 512 * 1024;

/** A node's file of any size. Throws if it cannot be read. */
export async function* readInBlocks(node: Pick<Node, 'run'>, file: string): AsyncGenerator<Buffer> {
  if (node.run === undefined) throw new EnvironmentError('commands cannot be run on this node');
  for (let index = 0; ; index++) {
    // A pipeline has the status of its last command, so `dd` reports its failure with a character that Base64 lacks.
    const read = `dd bs=${blockBytes} skip=${index} count=1 2>/dev/null || echo '?' >&3`;
    const text = await node.run({ argv: ['sh', '-c', `exec 3>&1 <${quoted(file)}; { ${read}; } | base64`] });
    if (text.includes('?')) throw new EnvironmentError('dd could not read it');
    const block = Buffer.from(text, 'base64');
    yield block;
    if (block.length < blockBytes) return;
  }
}
