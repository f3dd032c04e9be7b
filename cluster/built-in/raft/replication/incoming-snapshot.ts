// Receives a snapshot in chunks (§7). Delayed or duplicate chunks, and chunks of other snapshots, are ignored.

import type { Message, Snapshot, SnapshotMark, Term } from '../messages.ts';
import type { Rules } from '../rules.ts';

type Install = Extract<Message, { kind: 'install' }>;

interface PartialSnapshot {
  readonly term: Term;
  readonly mark: SnapshotMark;
  readonly chunks: string[];
  length: number;
}

export interface Received {
  /** The offset of the next chunk that is needed, in UTF-16 code units. */
  readonly offset: number;
  /** Present once the last chunk has arrived. */
  readonly whole?: Snapshot;
}

export class IncomingSnapshot {
  readonly #rules: Rules;
  #partial: PartialSnapshot | undefined;

  constructor(rules: Rules) {
    this.#rules = rules;
  }

  take({ term, mark, offset, chunk, done }: Install): Received {
    const partial = this.#partialFor(term, mark, offset);
    if (partial === undefined) return { offset: 0 };
    if (!this.#rules.isNextChunk(offset, partial.length)) return { offset: partial.length };
    partial.chunks.push(chunk);
    partial.length += chunk.length;
    if (!done) return { offset: partial.length };
    this.#partial = undefined;
    return { offset: partial.length, whole: { ...mark, data: partial.chunks.join('') } };
  }

  /** Only one snapshot is received at a time. The first chunk of a newer one replaces it. */
  #partialFor(term: Term, mark: SnapshotMark, offset: number): PartialSnapshot | undefined {
    const partial = this.#partial;
    if (partial !== undefined) {
      const known = { term: partial.term, index: partial.mark.index };
      if (this.#rules.isSameSnapshot(known, { term, index: mark.index })) return partial;
      const isOlder = term < partial.term || (term === partial.term && mark.index < partial.mark.index);
      if (isOlder) return undefined;
    }
    if (!this.#rules.isNextChunk(offset, 0)) return undefined;
    this.#partial = { term, mark, chunks: [], length: 0 };
    return this.#partial;
  }
}
