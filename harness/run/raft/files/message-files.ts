// The files to which a node appends its Raft messages. Each start of the node has its own.

import { closeSync, openSync, readdirSync, readSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { outputDirectory } from '../../assertions/assertion-files.ts';
import { LineSplitter } from './line-splitter.ts';

type Place = Parameters<typeof outputDirectory>[0];

/** Stands before the lines of each file. */
export const newFile = Symbol('new file');
export type FileLine = string | typeof newFile;

/** The simulator exempts files with this prefix from power loss. */
const prefix = 'faultline-raft-';
const namePattern = new RegExp(`^${prefix}(\\d+)\\.jsonl$`);
const chunkBytes = 64 * 1024;

export function raftLogFile(node: Place, start: number): string {
  return join(outputDirectory(node), `${prefix}${start}.jsonl`);
}

/** For a node on this machine. Synchronous, so that it takes no part in the scheduling of a simulated run. */
export class LocalFiles {
  readonly #node: Place;
  readonly #splitter = new LineSplitter();
  readonly #chunk = Buffer.alloc(chunkBytes);
  /** The start whose file is being read. */
  #start = 0;
  #offset = 0;

  constructor(node: Place) {
    this.#node = node;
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
    for (const start of this.#starts()) rmSync(raftLogFile(this.#node, start));
  }

  *#readOn(): Generator<string> {
    const file = raftLogFile(this.#node, this.#start);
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
    const starts = readdirSync(outputDirectory(this.#node)).flatMap(
      (name) => namePattern.exec(name)?.[1] ?? [],
    );
    return starts.map(Number).sort((a, b) => a - b);
  }
}

/** All lines of a node that runs in a container. */
export async function readContainerFiles(node: Place): Promise<Iterator<FileLine>> {
  const path = `${outputDirectory(node)}/${prefix}`;
  const script = `for file in ${path}*.jsonl; do [ ! -e "$file" ] || { echo; echo "#$file"; cat "$file"; }; done`;
  const output = (await node.run?.({ argv: ['sh', '-c', script] })) ?? '';
  // Each begins with the rest of its name.
  const files = `\n${output}`.split(`\n#${path}`).slice(1);
  return linesOf(files.sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10)));
}

function* linesOf(files: readonly string[]): Generator<FileLine> {
  for (const file of files) {
    yield newFile;
    for (const [, line = ''] of file.matchAll(/\n([^\n]*)/g)) yield line;
  }
}
