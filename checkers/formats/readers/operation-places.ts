// Tracks each op's location in a file, for error messages. Ops on consecutive lines share one entry.

import type { Place } from '../../history/history-file-error.ts';

/** An entry holds the index of its first op, its line, and its column (0 if unknown). */
const ENTRY_SIZE = 3;

export class OperationPlaces {
  #runs = Int32Array.of(0, 1, 1);
  /** Where the last entry begins. */
  #last = 0;
  /** The largest distance in lines between the beginnings of two consecutive ops. */
  maxLines = 1;

  /** Call in op order. An op that is not added is assumed to be on the line after the previous op. */
  add(index: number, { line, column = 0 }: Place): void {
    const last = this.#last;
    const first = this.#runs[last]!;
    const expected = this.#runs[last + 1]! + index - first;
    if (expected === line && this.#runs[last + 2] === column) return;
    if (index > first) {
      this.maxLines = Math.max(this.maxLines, line - expected + 1);
      this.#last += ENTRY_SIZE;
    }
    const at = this.#last;
    if (at === this.#runs.length) {
      const longer = new Int32Array(2 * at);
      longer.set(this.#runs);
      this.#runs = longer;
    }
    this.#runs[at] = index;
    this.#runs[at + 1] = line;
    this.#runs[at + 2] = column;
  }

  of(index: number): Place {
    let at = this.#last;
    while (at > 0 && this.#runs[at]! > index) at -= ENTRY_SIZE;
    const column = this.#runs[at + 2]!;
    return { line: this.#runs[at + 1]! + index - this.#runs[at]!, column: column === 0 ? undefined : column };
  }
}
