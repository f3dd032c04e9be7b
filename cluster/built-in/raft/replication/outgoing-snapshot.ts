// Sends a snapshot to one follower (§7), one chunk at a time, waiting for each reply.

import type { Snapshot } from '../messages.ts';

export class OutgoingSnapshot {
  readonly snapshot: Snapshot;
  #offset = 0;
  /** The round of the unacknowledged chunk. */
  #sentIn: number | undefined;

  constructor(snapshot: Snapshot) {
    this.snapshot = snapshot;
  }

  /** Whether a chunk is unacknowledged. */
  get isAwaitingAck(): boolean {
    return this.#sentIn !== undefined;
  }

  /** Returns the next chunk and records it as sent. */
  next(
    length: number,
    round: number,
  ): { readonly offset: number; readonly chunk: string; readonly done: boolean } {
    const { data } = this.snapshot;
    const offset = this.#offset;
    const end = alignToCodePoint(data, Math.min(data.length, offset + length));
    this.#sentIn = round;
    return { offset, chunk: data.slice(offset, end), done: end === data.length };
  }

  /**
   * Continues from the offset that the follower needs, which is lower if it lost chunks in a crash. An unchanged offset
   * means that the reply is a duplicate or the chunk was unusable; later heartbeats resolve that.
   */
  continueFrom(offset: number): void {
    if (offset === this.#offset || offset > this.snapshot.data.length) return;
    this.#offset = offset;
    this.#sentIn = undefined;
  }

  /** The follower has answered a message from this round, so an unacknowledged chunk from an earlier round was lost. */
  onAnswer(round: number): void {
    if (this.#sentIn !== undefined && this.#sentIn < round) this.#sentIn = undefined;
  }
}

/** Does not split a surrogate pair, which some encodings cannot represent. */
function alignToCodePoint(data: string, end: number): number {
  const unit = data.charCodeAt(end);
  const isLowSurrogate = end < data.length && unit >= 0xdc00 && unit <= 0xdfff;
  return isLowSurrogate ? end + 1 : end;
}
