// A key-value server in Go on hashicorp/raft, and the file that connects it.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { scriptPath } from '../core/process/script-path.ts';

export const goExample = 'hashicorp-raft';

export function goExampleFiles(): readonly { readonly path: string; readonly text: string }[] {
  // Go compiles every `.go` file in a module, even in node_modules.
  return ['server.go.txt', 'store.mjs'].map((file) => ({
    path: `${goExample}/${basename(file, '.txt')}`,
    text: readFileSync(scriptPath(`../harness/templates/${goExample}/${file}`), 'utf8'),
  }));
}
