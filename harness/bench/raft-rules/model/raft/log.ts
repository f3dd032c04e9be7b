// An immutable Raft log. It keeps compacted entries, which stand for the snapshot's contents.

import type { Members } from './members.ts';

export interface Position {
  readonly index: number;
  readonly term: number;
}

/** Nodes share entries, so the oracle compares them by identity. */
export interface Entry extends Position {
  readonly command: string;
  readonly members?: Members | undefined;
  /** The entry before it in the log of the leader that created it. */
  readonly previous: Entry | undefined;
}

export const logStart: Position = { index: 0, term: 0 };

export const bootstrapEntry: Entry = { index: 1, term: 1, command: 'bootstrap', previous: undefined };

export class Log {
  readonly entries: readonly Entry[];
  readonly snapshotIndex: number;

  constructor(entries: readonly Entry[], snapshotIndex = 0) {
    this.entries = entries;
    this.snapshotIndex = snapshotIndex;
  }

  get length(): number {
    return this.entries.length;
  }

  get last(): Position {
    return this.positionAt(this.length);
  }

  termAt(index: number): number {
    return this.entries[index - 1]?.term ?? 0;
  }

  positionAt(index: number): Position {
    return { index, term: this.termAt(index) };
  }

  has({ index, term }: Position): boolean {
    return index <= this.length && this.termAt(index) === term;
  }

  firstIndexOf(term: number): number {
    return (
      Math.max(
        this.snapshotIndex,
        this.entries.findIndex((entry) => entry.term === term),
      ) + 1
    );
  }

  commonLength(other: Log): number {
    let length = Math.min(this.length, other.length);
    while (length > 0 && this.entries[length - 1] !== other.entries[length - 1]) length--;
    return length;
  }

  truncatedTo(length: number): Log {
    return new Log(this.entries.slice(0, Math.max(length, this.snapshotIndex)), this.snapshotIndex);
  }

  /** §5.3: adds the entries that are new, and deletes existing ones only from the first conflict on. */
  mergedWith(entries: readonly Entry[]): Log {
    const firstNew = entries.find((entry) => entry.index > this.snapshotIndex && !this.has(entry));
    if (firstNew === undefined) return this;
    const kept = this.entries.slice(0, firstNew.index - 1);
    return new Log([...kept, ...entries.slice(entries.indexOf(firstNew))], this.snapshotIndex);
  }
}
