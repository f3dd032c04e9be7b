// The files that nodes write for Faultline. They are not the store's data, so no disk fault applies to them.

import { posix } from 'node:path';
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
