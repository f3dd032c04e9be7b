// Reads the lines of a file that a node appends to. Synchronous, so that it takes no part in the scheduling of a simulated run.

import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { LineSplitter } from '../../../run-directory/raft/line-splitter.ts';

const chunkBytes = 64 * 1024;

export class GrowingFile extends LineSplitter {
  readonly #file: string;
  readonly #chunk = Buffer.alloc(chunkBytes);
  #offset = 0;

  constructor(file: string) {
    super();
    this.#file = file;
  }

  /** The lines that end in the next `maxBytes`, of those that have been added since the last call. */
  *newLines(maxBytes = Infinity): Generator<string> {
    const size = statSync(this.#file, { throwIfNoEntry: false })?.size ?? 0;
    const end = Math.min(size, this.#offset + maxBytes);
    while (this.#offset < end) {
      const chunk = this.#readChunk(Math.min(chunkBytes, end - this.#offset));
      if (chunk.length === 0) return;
      this.#offset += chunk.length;
      yield* this.split(chunk);
    }
  }

  /** Keeps no file open, since the caller may stop at any line. */
  #readChunk(byteLength: number): Buffer {
    const descriptor = openSync(this.#file, 'r');
    try {
      return this.#chunk.subarray(0, readSync(descriptor, this.#chunk, 0, byteLength, this.#offset));
    } finally {
      closeSync(descriptor);
    }
  }
}
