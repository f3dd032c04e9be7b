// A key-value server in Go on hashicorp/raft, and the file that connects it.

import { readFileSync } from 'node:fs';
import { scriptPath } from '../core/process/script-path.ts';

export const goExample = 'hashicorp-raft';

export function goExampleFiles(): readonly { readonly path: string; readonly text: string }[] {
  return ['server.go', 'store.mjs'].map((file) => ({
    path: `${goExample}/${file}`,
    text: readFileSync(scriptPath(`../harness/templates/${goExample}/${file}`), 'utf8'),
  }));
}
