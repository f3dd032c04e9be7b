// A file of a virtual disk: its current content, and how to revert changes that are not durable yet.

import type { Decider } from '../decisions.ts';

const sectorBytes = 512;

/** How to revert one write or truncation that is not durable yet. */
interface Undo {
  readonly position: number;
  /** End of the changed range, which starts at `position`. */
  readonly end: number;
  /** Previous content, up to the end of the file. */
  readonly before: Buffer;
  readonly sizeBefore: number;
  /** Whether a part of the change may survive a power loss. True for writes, false for truncations. */
  readonly mayTear: boolean;
}

export class VirtualFile {
  /** Contains only zeros after the end of the file. */
  #bytes = Buffer.alloc(0);
  #size = 0;
  #undos: Undo[] = [];
  #changes = 0;

  get size(): number {
    return this.#size;
  }

  /** Number of writes and truncations. */
  get changes(): number {
    return this.#changes;
  }

  /** Returns a copy of the content. */
  read(): Buffer {
    return Buffer.from(this.#bytes.subarray(0, this.#size));
  }

  write(bytes: Uint8Array, position: number): void {
    const end = position + bytes.length;
    this.#recordUndo(position, end, true);
    this.#reserve(end);
    this.#bytes.set(bytes, position);
    this.#size = Math.max(this.#size, end);
  }

  truncate(size: number): void {
    this.#recordUndo(size, Math.max(size, this.#size), false);
    if (size < this.#size) this.#bytes.fill(0, size, this.#size);
    else this.#reserve(size);
    this.#size = size;
  }

  /** Makes all changes before number `upTo` durable. */
  sync(upTo: number): void {
    const covered = this.#undos.length - (this.#changes - upTo);
    if (covered >= this.#undos.length) this.#undos = [];
    else if (covered > 0) this.#undos.splice(0, covered);
  }

  /**
   * `decide` chooses how many of the unsynced changes survive, oldest first, and which sectors of
   * the next change survive. It is asked for choices `n` and `n + 1`.
   */
  losePower(decide: Decider, n: number): void {
    const undos = this.#undos;
    this.#undos = [];
    if (undos.length === 0) return;
    const kept = decide.amount(n, (draw) => Math.floor(draw * (undos.length + 1)));
    for (let i = undos.length - 1; i > kept; i--) this.#revert(undos[i] as Undo, 0);
    const torn = undos[kept];
    if (torn === undefined) return;
    this.#revert(torn, torn.mayTear ? decide.amount(n + 1, (draw) => Math.floor(draw * 2 ** 31)) : 0);
  }

  #reserve(size: number): void {
    if (size <= this.#bytes.length) return;
    this.#bytes = Buffer.concat([this.#bytes], Math.max(size, 2 * this.#bytes.length));
  }

  #recordUndo(position: number, end: number, mayTear: boolean): void {
    const before = Buffer.from(this.#bytes.subarray(position, Math.min(end, this.#size)));
    this.#undos.push({ position, end, before, sizeBefore: this.#size, mayTear });
    this.#changes += 1;
  }

  /** Reverts a change, except for the sectors that survive: sector `i` does if bit `i % 31` of `survivors` is set. */
  #revert({ position, end, before, sizeBefore }: Undo, survivors: number): void {
    let size = sizeBefore;
    let from = position;
    for (let i = 0; from < end; i++) {
      const to = Math.min((Math.floor(from / sectorBytes) + 1) * sectorBytes, end);
      if ((survivors >> (i % 31)) & 1) {
        size = Math.max(size, Math.min(to, this.#size));
      } else {
        this.#bytes.fill(0, from, to);
        this.#bytes.set(before.subarray(from - position, to - position), from);
      }
      from = to;
    }
    this.#size = size;
  }
}
