// Converts CR line endings to LF. The first line ending decides whether to convert, so other files are not
// copied.

import { Buffer } from 'node:buffer';

const LF = 10;
const CR = 13;

export class LineEnds {
  #usesCr: boolean | undefined;
  /** Whether the last chunk ended with a CR, which was held back because an LF may follow. */
  #holdsCr = false;

  convert(next: Uint8Array): Uint8Array {
    if (this.#usesCr === false) return next;
    const bytes = this.#holdsCr ? Buffer.concat([Uint8Array.of(CR), next]) : next;
    if (this.#usesCr === undefined) {
      const first = bytes.findIndex(
        (byte, at) => byte === LF || (byte === CR && (bytes[at + 1] ?? LF) !== LF),
      );
      if (first !== -1) this.#usesCr = bytes[first] === CR;
    }
    if (this.#usesCr === false) {
      this.#holdsCr = false;
      return bytes;
    }
    this.#holdsCr = bytes.at(-1) === CR;
    const length = bytes.length - Number(this.#holdsCr);
    const converted = Uint8Array.from(bytes.subarray(0, length));
    for (let at = bytes.indexOf(CR); at !== -1 && at < length; at = bytes.indexOf(CR, at + 1)) {
      if (bytes[at + 1] !== LF) converted[at] = LF;
    }
    return converted;
  }

  /** Flushes the line ending that was held back, if any. */
  end(): Uint8Array[] {
    return this.#holdsCr ? [Uint8Array.of(LF)] : [];
  }
}
