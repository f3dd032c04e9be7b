// Splits UTF-8 text that arrives in chunks into lines. Pure.

const newline = 0x0a;
const maxLineMiB = 128;

export class LineSplitter {
  #pending: Buffer[] = [];
  #pendingBytes = 0;

  /** The lines that end in this chunk, which the caller may reuse afterward. Throws if a line never ends. */
  *split(chunk: Buffer): Generator<string> {
    let start = 0;
    for (let end = chunk.indexOf(newline); end >= 0; end = chunk.indexOf(newline, start)) {
      if (this.#pendingBytes === 0) yield chunk.toString('utf8', start, end);
      else yield this.takeRest(chunk.subarray(start, end));
      start = end + 1;
    }
    if (start === chunk.length) return;
    this.#pending.push(Buffer.from(chunk.subarray(start)));
    this.#pendingBytes += chunk.length - start;
    if (this.#pendingBytes > maxLineMiB * 2 ** 20)
      throw new Error(`the next line is longer than ${maxLineMiB} MiB; end each message with a newline`);
  }

  /** The text after the last newline. */
  takeRest(...more: readonly Buffer[]): string {
    const text = Buffer.concat([...this.#pending, ...more]).toString();
    this.#pending = [];
    this.#pendingBytes = 0;
    return text;
  }
}
