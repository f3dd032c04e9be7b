// The files to which a node appends its Raft messages. Each start of the node has its own.

import { closeSync, openSync, readdirSync, readSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { outputPrefixes } from '../../../../core/output-files.ts';
import { type OutputNode, outputDirectory } from '../../../../run-directory/node-output.ts';
import { LineSplitter } from '../../../../run-directory/raft/line-splitter.ts';

/** Stands before the lines of each file. */
export const newFile = Symbol('new file');
export type FileLine = string | typeof newFile;

const prefix = outputPrefixes.raft;
const namePattern = new RegExp(`^${prefix}(\\d+)\\.jsonl$`);
const chunkBytes = 64 * 1024;

export function raftLogFile(node: OutputNode, start: number): string {
  return fileIn(outputDirectory(node), start);
}

function fileIn(directory: string, start: number): string {
  return join(directory, `${prefix}${start}.jsonl`);
}

/** One node's files, in a directory on this machine. Synchronous, so that it takes no part in the scheduling of a simulated run. */
export class LocalFiles {
  readonly #directory: string;
  readonly #splitter = new LineSplitter();
  readonly #chunk = Buffer.alloc(chunkBytes);
  /** The start whose file is being read. */
  #start = 0;
  #offset = 0;

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** The lines that were added since the last call. One without a newline waits until its file is complete, or until the last read. */
  *newLines(isLastRead: boolean): Generator<FileLine> {
    // A file is complete once a later one exists, so those are listed first.
    for (const start of this.#starts().filter((each) => each > this.#start)) {
      yield* this.#readOn();
      yield this.#splitter.takeRest();
      this.#start = start;
      this.#offset = 0;
      yield newFile;
    }
    yield* this.#readOn();
    if (isLastRead) yield this.#splitter.takeRest();
  }

  remove(): void {
    for (const start of this.#starts()) rmSync(fileIn(this.#directory, start));
  }

  *#readOn(): Generator<string> {
    const file = fileIn(this.#directory, this.#start);
    const size = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
    while (this.#offset < size) {
      const chunk = this.#readChunk(file, Math.min(chunkBytes, size - this.#offset));
      if (chunk.length === 0) return;
      this.#offset += chunk.length;
      yield* this.#splitter.split(chunk);
    }
  }

  /** Keeps no file open, since the caller may stop at any line. */
  #readChunk(file: string, byteLength: number): Buffer {
    const descriptor = openSync(file, 'r');
    try {
      return this.#chunk.subarray(0, readSync(descriptor, this.#chunk, 0, byteLength, this.#offset));
    } finally {
      closeSync(descriptor);
    }
  }

  #starts(): readonly number[] {
    const starts = readdirSync(this.#directory).flatMap((name) => namePattern.exec(name)?.[1] ?? []);
    return starts.map(Number).sort((a, b) => a - b);
  }
}
