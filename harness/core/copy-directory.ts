// Copies a directory that may contain the data of nodes.

import { cp, lstat, rm } from 'node:fs/promises';
import { openFile } from '../../checkers/open-file.ts';

const holeBytes = 64 * 1024;
const zeros = Buffer.alloc(holeBytes);
const minSparseBytes = 1024 * 1024;
/** Preallocated logs have hundreds of megabytes, and each read is a round trip to another thread. */
const chunkBytes = 16 * holeBytes;

/** Leaves out sockets and pipes, which cannot be copied. Zeros in large files, such as preallocated logs, take no space in the copy. */
export async function copyDirectory(from: string, to: string): Promise<void> {
  const filter = async (source: string, target: string): Promise<boolean> => {
    const entry = await lstat(source);
    if (!entry.isFile()) return entry.isDirectory() || entry.isSymbolicLink();
    if (entry.size < minSparseBytes) return true;
    await copySparse(source, target, entry.mode);
    return false;
  };
  await cp(from, to, { recursive: true, verbatimSymlinks: true, filter });
}

async function copySparse(from: string, to: string, mode: number): Promise<void> {
  await using source = await openFile(from);
  // Never write through a link.
  await rm(to, { force: true });
  await using target = await openFile(to, 'wx', mode);
  const chunk = Buffer.alloc(chunkBytes);
  for (let position = 0; ;) {
    const { bytesRead } = await source.read(chunk, 0, chunkBytes, position);
    if (bytesRead === 0) return await target.truncate(position);
    for (let at = 0; at < bytesRead;) {
      const size = Math.min(holeBytes, bytesRead - at);
      const isHole = zeros.compare(chunk, at, at + size, 0, size) === 0;
      at += isHole ? size : (await target.write(chunk, at, size, position + at)).bytesWritten;
    }
    position += bytesRead;
  }
}
