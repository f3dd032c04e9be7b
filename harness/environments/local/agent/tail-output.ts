// Copies a process's output to its log, and masks secrets on the way. The output goes to a regular file, because Node.js drops
// at its exit whatever did not fit into a pipe.

import { appendFileSync, closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { LineMasker } from '../../../core/secrets/line-masker.ts';

export interface OutputTail {
  /** Unlink it once the process has it open. It is in the node's directory, by which the node's daemons are found. */
  readonly path: string;
  /** Logs all that has been written so far. */
  readonly drain: () => void;
  /** Call this last. It frees the file's disk space. */
  readonly close: () => void;
}

const pollIntervalMs = 10;
/** The most that one poll copies, since the agent also runs the network. */
const blockBytes = 2 ** 20;
const headBytes = 1_024;

export function tailOutput(logFile: string): OutputTail {
  const path = `${logFile}.${crypto.randomUUID()}`;
  const fd = openSync(path, 'wx+', 0o600);
  const masker = new LineMasker((bytes) => attempt(() => appendFileSync(logFile, bytes)));
  let head: Buffer = Buffer.alloc(0);
  let offset = 0;
  const copy = (maxBytes: number): void => {
    const { size } = fstatSync(fd);
    // `echo >/dev/stdout` truncates the file, which may have outgrown the offset again since.
    if (size < offset || !read(fd, 0, head.length).equals(head)) offset = 0;
    const end = Math.min(size, offset + maxBytes);
    head = read(fd, 0, Math.min(end, headBytes));
    while (offset < end) {
      const block = read(fd, offset, Math.min(end - offset, blockBytes));
      if (block.length === 0) return;
      offset += block.length;
      masker.add(block);
    }
  };
  appendFileSync(logFile, '');
  const timer = setInterval(() => copy(blockBytes), pollIntervalMs);
  return {
    path,
    drain() {
      copy(Infinity);
      masker.flush();
    },
    close() {
      clearInterval(timer);
      closeSync(fd);
    },
  };
}

function read(fd: number, position: number, length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length);
  return bytes.subarray(0, readSync(fd, bytes, 0, length, position));
}

function attempt(action: () => void): void {
  try {
    action();
  } catch {
    // A log that cannot be written must not end the run.
  }
}
