// Writes a file completely or not at all, even if the process is killed or another one reads the file meanwhile.

import { appendFileSync, closeSync, linkSync, openSync, renameSync, rmSync } from 'node:fs';

type Chunk = string | Uint8Array;

interface WriteOptions {
  /** If false, an existing file stays, and the error has the code EEXIST. */
  readonly overwrite?: boolean;
}

/**
 * Replaces a symlink rather than its target, since results may come from an untrusted source; libraries for this follow the link.
 * Synchronous, so that two writes to one path cannot overlap.
 */
export function writeAtomically(
  path: string,
  content: Chunk | Iterable<string>,
  { overwrite = true }: WriteOptions = {},
): void {
  const temporary = `${path}.${process.pid}.new`;
  rmSync(temporary, { force: true });
  try {
    writeNewFile(
      temporary,
      typeof content === 'string' || content instanceof Uint8Array ? [content] : content,
    );
    if (overwrite) renameSync(temporary, path);
    else linkSync(temporary, path);
  } finally {
    // On a full disk, an incomplete file would take space from the others.
    rmSync(temporary, { force: true });
  }
}

export function writeJsonAtomically(path: string, data: object): void {
  writeAtomically(path, `${JSON.stringify(data, null, 2)}\n`);
}

function writeNewFile(path: string, chunks: Iterable<Chunk>): void {
  const file = openSync(path, 'wx');
  try {
    for (const chunk of chunks) appendFileSync(file, chunk);
  } finally {
    closeSync(file);
  }
}
