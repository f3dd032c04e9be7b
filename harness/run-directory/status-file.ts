// status.jsonl in a run directory: a line for each status sample, so that the invariants can be checked again.

import { appendFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { UsageError } from '../core/errors.ts';
import { writeErrorText } from '../core/full-disk.ts';
import { maskTexts } from '../core/secrets/known-secrets.ts';
import type { StatusLine } from '../facts/status-lines.ts';
import { fileInDirectory } from './file-in-directory.ts';

const fileName = 'status.jsonl';

const stamp = { time: v.number(), node: v.string() };
const lineSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.union([
    v.object({
      ...stamp,
      generation: v.number(),
      incarnation: v.number(),
      group: v.exactOptional(v.string()),
      term: v.exactOptional(v.number()),
      role: v.exactOptional(v.string()),
      commitIndex: v.exactOptional(v.number()),
      appliedIndex: v.exactOptional(v.number()),
      matchIndex: v.exactOptional(v.record(v.string(), v.number())),
      hash: v.exactOptional(v.string()),
      hashAt: v.exactOptional(v.string()),
    }),
    v.object({ ...stamp, error: v.string() }),
  ]),
);

/** After the first failure, `onError` is called and nothing more is written. */
export function statusWriter(directory: string, onError: (error: Error) => void): (line: StatusLine) => void {
  let isBroken = false;
  return (line) => {
    try {
      if (!isBroken)
        appendFileSync(
          join(directory, fileName),
          `${JSON.stringify('error' in line ? maskTexts(line) : line)}\n`,
        );
    } catch (cause) {
      isBroken = true;
      onError(new Error(`cannot write ${fileName}: ${writeErrorText(cause)}`, { cause }));
    }
  };
}

/** Undefined if the run took no samples. The last line may be truncated. Throws UsageError for another malformed line. */
export async function readStatusLines(directory: string): Promise<readonly StatusLine[] | undefined> {
  const file = await fileInDirectory(directory, fileName);
  const text = await readFile(file, 'utf8').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return undefined;
    throw new UsageError(`${file}: cannot be read (${error.code})`);
  });
  return text?.split('\n').flatMap((line, i, lines) => {
    const parsed = v.safeParse(lineSchema, line);
    if (parsed.success) return [parsed.output];
    if (i === lines.length - 1) return [];
    throw new UsageError(`${file}:${i + 1}: not a status sample`);
  });
}
