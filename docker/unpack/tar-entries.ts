// Streams the entries of a tar archive, which may be compressed, to synchronous callbacks.

import { createHash } from 'node:crypto';
import { Parser } from 'tar/parse';
import type { ReadEntry } from 'tar/read-entry';

export type TarEntry = Pick<
  ReadEntry,
  'path' | 'type' | 'linkpath' | 'size' | 'mode' | 'uid' | 'gid' | 'mtime'
>;

export interface EntrySink {
  write(chunk: Buffer): void;
  end(): void;
}

/**
 * Calls `onEntry` for each entry in order; it returns a sink if it wants the content. Returns the digest of the bytes read. Throws if
 * the archive is malformed, or with the error of a callback.
 */
export async function readTar(
  source: AsyncIterable<Buffer | string>,
  onEntry: (entry: TarEntry) => EntrySink | undefined,
  signal: AbortSignal,
): Promise<string> {
  const failures: unknown[] = [];
  const guarded = (act: () => void): void => {
    try {
      if (failures.length === 0) act();
    } catch (error) {
      failures.push(error);
    }
  };
  // Callers limit the unpacked size instead: a preallocated file compresses by any ratio.
  const parser = new Parser({ strict: true, maxDecompressionRatio: Number.POSITIVE_INFINITY });
  parser.on('error', (error) => failures.push(error));
  parser.on('entry', (entry: ReadEntry) => {
    let sink: EntrySink | undefined;
    guarded(() => {
      sink = onEntry(entry);
    });
    entry.on('end', () => guarded(() => sink?.end()));
    entry.on('data', (chunk: Buffer) => guarded(() => sink?.write(chunk)));
  });
  const hash = createHash('sha256');
  let isAllZeros = true;
  for await (const piece of source) {
    signal.throwIfAborted();
    const chunk = Buffer.isBuffer(piece) ? piece : Buffer.from(piece);
    isAllZeros &&= chunk.every((byte) => byte === 0);
    hash.update(chunk);
    parser.write(chunk);
    if (failures.length > 0) throw failures[0];
  }
  // An empty layer has only the end-of-archive marker, which the parser rejects.
  if (!isAllZeros) parser.end();
  if (failures.length > 0) throw failures[0];
  return `sha256:${hash.digest('hex')}`;
}
