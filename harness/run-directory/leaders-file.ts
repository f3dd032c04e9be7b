// leaders.jsonl in a run directory: a line for each change in which nodes claim to lead. Each has its wall-clock time and its time in the
// history, so that the nodes' logs can be aligned with the history.

import { appendFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { writeErrorText } from '../core/full-disk.ts';
import type { LeaderLine } from '../facts/leader-claims.ts';
import { fileInDirectory } from './file-in-directory.ts';

const lineSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    time: v.number(),
    wallMs: v.number(),
    node: v.exactOptional(v.string()),
    term: v.exactOptional(v.number()),
    isInferred: v.exactOptional(v.literal(true)),
  }),
);

/** A run that saw no leader may have no such file; the last line may be cut off. */
export async function readLeaders(
  directory: string,
  say: (text: string) => void = () => {},
): Promise<LeaderLine[]> {
  const text = await readFile(await fileInDirectory(directory, leadersFile), 'utf8').catch(
    (error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOENT') say(`${leadersFile} cannot be read: ${error.message}`);
      return '';
    },
  );
  const lines = text.split('\n');
  return lines.flatMap((line, i) => {
    const parsed = v.safeParse(lineSchema, line);
    if (parsed.success) return [parsed.output];
    if (i < lines.length - 1) say(`${leadersFile}:${i + 1}: skipped an unrecognized line`);
    return [];
  });
}

export const leadersFile = 'leaders.jsonl';

/** Appends lines to the directory's leaders.jsonl. After the first failure `onError` is called and nothing more is written. */
export function leaderLines(
  directory: string,
  onError: (reason: string) => void,
): (line: LeaderLine) => void {
  let broken = false;
  return (line) => {
    if (broken) return;
    try {
      appendFileSync(join(directory, leadersFile), `${JSON.stringify(line)}\n`);
    } catch (error) {
      broken = true;
      onError(`cannot write ${leadersFile}: ${writeErrorText(error)}`);
    }
  };
}
