// Puts the pieces of a byte sequence in order. They may come in any order, repeat and overlap.

export class Reassembly {
  /** How many bytes from the start have no hole. */
  length = 0;
  /** The size of the pieces that wait behind a hole. */
  heldBytes = 0;
  /** Sorted by offset. */
  readonly #held: { readonly offset: number; readonly bytes: Buffer }[] = [];

  /** Returns the bytes by which `length` has grown. */
  add(offset: number, bytes: Buffer): readonly Buffer[] {
    const index = this.#held.findLastIndex((piece) => piece.offset <= offset) + 1;
    // A piece that has to wait is copied, so that it does not keep a whole batch of packets in memory.
    this.#held.splice(index, 0, { offset, bytes: offset > this.length ? Buffer.from(bytes) : bytes });
    this.heldBytes += bytes.length;
    const added: Buffer[] = [];
    let used = 0;
    for (const piece of this.#held) {
      if (piece.offset > this.length) break;
      const fresh = piece.bytes.subarray(this.length - piece.offset);
      if (fresh.length > 0) added.push(fresh);
      this.length += fresh.length;
      this.heldBytes -= piece.bytes.length;
      used++;
    }
    this.#held.splice(0, used);
    return added;
  }
}
