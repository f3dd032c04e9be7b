// Tracks what a node's disk has made durable, reconstructed from its writes.

import type { Effects, Index, NodeId, Term } from '../../raft/messages.ts';
import type { Raft } from '../../raft/raft.ts';

export type Write = NonNullable<Effects['persist']>;

export class DiskRecord {
  term: Term;
  votedFor: NodeId | null;
  /** The latest term that is being written. */
  newestTerm: Term;
  /** Nothing can be said about the data: they were lost or changed from outside, or the record begins during a write. */
  readonly isUnknown: boolean;
  /** Only the term is known of the entry at this index. */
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

  /** What a write replaces may be gone from its begin on. Entries that a snapshot covers stay until it is written. */
  begins({ hardState, truncateFrom, snapshot }: Write): void {
    this.newestTerm = hardState?.term ?? this.newestTerm;
    const end = snapshot === undefined ? (truncateFrom ?? Infinity) : snapshot.index + 1;
    this.#terms.length = Math.max(1, Math.min(this.#terms.length, end - this.#base));
  }

  ends({ hardState, snapshot, append }: Write): void {
    if (hardState !== undefined) ({ term: this.term, votedFor: this.votedFor } = hardState);
    if (snapshot !== undefined) {
      this.#base = snapshot.index;
      this.#terms = [snapshot.term];
    }
    for (const { index, term } of append) if (index === this.lastIndex + 1) this.#terms.push(term);
  }

  /** What is missing in this record of a restarted node, although its disk had confirmed it. */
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
