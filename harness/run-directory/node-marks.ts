// Marks that an adapter adds to the report's timeline. They are appended to marks.jsonl, next to the node's log.

import { appendFileSync, existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import * as v from 'valibot';
import type { Node } from '../core/environment.ts';
import { maskSecrets } from '../core/secrets/known-secrets.ts';
import { fileInDirectory } from '../run-directory/file-in-directory.ts';
import type { NodeMark } from './watched-nodes.ts';

const marksFile = 'marks.jsonl';
const maxMarksPerNode = 1_000;
const maxTextLength = 200;

/** A period has a second line with the same `id`, which ends it. `wallMs` is milliseconds since 1970 on the controller. */
const lineSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ id: v.number(), wallMs: v.number(), text: v.string() }),
);

const counts = new WeakMap<Node, number>();

/** Records a mark at the current time. Calling the result extends the mark to a period that ends then. */
export function addMark(node: Node, text: string): () => void {
  const [log] = node.logFiles;
  const id = (counts.get(node) ?? 0) + 1;
  counts.set(node, id);
  if (log === undefined || id > maxMarksPerNode) return () => {};
  const shown =
    id === maxMarksPerNode ? 'further marks are not recorded' : maskSecrets(text).slice(0, maxTextLength);
  const append = (): void => {
    const line = JSON.stringify({ id, wallMs: Date.now(), text: shown });
    // A timer may end a period after the run, when its directory has been removed.
    if (existsSync(dirname(log))) appendFileSync(join(dirname(log), marksFile), `${line}\n`);
  };
  append();
  return append;
}

/** `beganMs` is the start of the history, in milliseconds since 1970. Marks from before it are drawn at its start. */
export async function readMarks(directory: string, node: string, beganMs: number): Promise<NodeMark[]> {
  const file = await fileInDirectory(directory, join('nodes', node, marksFile));
  const content = await readFile(file, 'utf8').catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT') throw error;
    return '';
  });
  const marks = new Map<number, NodeMark>();
  for (const line of content.split('\n')) {
    const { success, output } = v.safeParse(lineSchema, line);
    // The last line is empty, or cut off if the run was killed.
    if (!success) continue;
    const to = Math.max(0, (output.wallMs - beganMs) * 1e6);
    marks.set(output.id, { node, text: output.text, from: marks.get(output.id)?.from ?? to, to });
  }
  return [...marks.values()];
}
