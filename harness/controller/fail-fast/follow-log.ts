// Reads a growing log. Synchronous, so that it takes no part in the scheduling of a simulated run.

import { closeSync, openSync, readSync, statSync } from 'node:fs';

const maxReadBytes = 4 * 1024 * 1024;

/** Returns a function that reads the complete lines added since its last call. A line longer than one read is split. */
export function followLog(file: string): () => readonly string[] {
  let offset = 0;
  return () => {
    const size = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
    if (size <= offset) return [];
    const buffer = Buffer.alloc(Math.min(size - offset, maxReadBytes));
    const descriptor = openSync(file, 'r');
    try {
      const added = buffer.subarray(0, readSync(descriptor, buffer, 0, buffer.length, offset));
      const complete = added.lastIndexOf('\n') + 1;
      if (complete === 0 && added.length === maxReadBytes) {
        offset += added.length;
        return [added.toString()];
      }
      offset += complete;
      return added.toString('utf8', 0, complete).split('\n').slice(0, -1);
    } finally {
      closeSync(descriptor);
    }
  };
}
