// Tracks what a node's disk has made durable, reconstructed from its writes.

import type { Effects, Index, NodeId, Term } from '../../raft/messages.ts';
import type { Raft } from '../../raft/raft.ts';

export type Write = NonNullable<Effects['persist']>;

export class DiskRecord {
  term: Term;
  votedFor: NodeId | null;
  /** The latest term that is being written. */
  newestTerm: Term;
  /**
   * The disk's contents are unknown: they were lost or changed from outside, or the record began
   * during a write.
   */
  readonly isUnknown: boolean;
  /** The entry at this index is compacted, so only its term is known. */
  #base: Index;
  /** Starts with the term at the base. */
  #terms: Term[] = [];

  /** A node that has written nothing since it started has the state on its disk. */
  constructor(raft: Raft, isUnknown: boolean) {
    this.term = raft.term;
    this.newestTerm = raft.term;
    this.votedFor = raft.votedFor;
    this.isUnknown = isUnknown;
    let index = raft.lastIndex;
    for (let mark = raft.markOf(index); mark !== undefined; mark = raft.markOf(index)) {
      this.#terms.push(mark.term);
      index -= 1;
    }
    this.#terms.reverse();
    this.#base = index + 1;
  }

  get lastIndex(): Index {
    return this.#base + this.#terms.length - 1;
  }

  /** Whether the entry, or a snapshot that covers it, is on the disk. */
  has(index: Index, term: Term): boolean {
    return this.isUnknown || index <= this.#base || this.#terms[index - this.#base] === term;
  }

  /**
   * Data that a write replaces may be gone as soon as the write begins. Entries that a snapshot
   * covers stay until it is written.
   */
  onWriteStart({ hardState, truncateFrom, snapshot }: Write): void {
    this.newestTerm = hardState?.term ?? this.newestTerm;
    const end = snapshot === undefined ? (truncateFrom ?? Infinity) : snapshot.index + 1;
    this.#terms.length = Math.max(1, Math.min(this.#terms.length, end - this.#base));
  }

  onWriteEnd({ hardState, snapshot, append }: Write): void {
    if (hardState !== undefined) ({ term: this.term, votedFor: this.votedFor } = hardState);
    if (snapshot !== undefined) {
      this.#base = snapshot.index;
      this.#terms = [snapshot.term];
    }
    for (const { index, term } of append) if (index === this.lastIndex + 1) this.#terms.push(term);
  }

  /** Describes what this restarted node has lost, although its disk had acknowledged it before. */
  missing(before: DiskRecord): string | undefined {
    if (this.isUnknown || before.isUnknown) return undefined;
    const { term, votedFor, lastIndex } = before;
    const lastTerm = before.#terms.at(-1) ?? 0;
    if (this.term < term) return `term ${term}`;
    if (this.term === term && votedFor !== null && this.votedFor !== votedFor)
      return `its vote for ${votedFor}`;
    return this.has(lastIndex, lastTerm) ? undefined : `entry ${lastIndex} of term ${lastTerm}`;
  }
}
