// The files to which a node appends its Raft messages. Each start of the node has its own.

import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { outputPrefixes } from '../../../../core/output-files.ts';
import { type OutputNode, outputDirectory } from '../../../../run-directory/node-output.ts';
import { GrowingFile } from '../../logs/growing-file.ts';

/** Stands before the lines of each file. */
export const newFile = Symbol('new file');
export type FileLine = string | typeof newFile;

const prefix = outputPrefixes.raft;
const namePattern = new RegExp(`^${prefix}(\\d+)\\.jsonl$`);

export function raftLogFile(node: OutputNode, start: number): string {
  return fileIn(outputDirectory(node), start);
}

function fileIn(directory: string, start: number): string {
  return join(directory, `${prefix}${start}.jsonl`);
}

/** One node's files, in a directory on this machine. Synchronous, so that it takes no part in the scheduling of a simulated run. */
export class LocalFiles {
  readonly #directory: string;
  /** The start whose file is being read. */
  #start = 0;
  #file: GrowingFile;

  constructor(directory: string) {
    this.#directory = directory;
    this.#file = new GrowingFile(fileIn(directory, this.#start));
  }

  /** The lines that were added since the last call. One without a newline waits until its file is complete, or until the last read. */
  *newLines(isLastRead: boolean): Generator<FileLine> {
    // A file is complete once a later one exists, so those are listed first.
    for (const start of this.#starts().filter((each) => each > this.#start)) {
      yield* this.#readOn(true);
      this.#start = start;
      this.#file = new GrowingFile(fileIn(this.#directory, start));
      yield newFile;
    }
    yield* this.#readOn(isLastRead);
  }

  remove(): void {
    for (const start of this.#starts()) rmSync(fileIn(this.#directory, start));
  }

  *#readOn(isComplete: boolean): Generator<string> {
    yield* this.#file.newLines();
    if (isComplete) yield this.#file.takeRest();
  }

  #starts(): readonly number[] {
    const starts = readdirSync(this.#directory).flatMap((name) => namePattern.exec(name)?.[1] ?? []);
    return starts.map(Number).sort((a, b) => a - b);
  }
}
