// Writes numbers and texts as bytes, and reads them in the same order. Integers are LEB128: seven bits in each byte, the
// lowest first, with the top bit set in all but the last. Texts are their length in bytes and UTF-8.

const initialBytes = 256;
const sevenBits = 0x80;

export class ByteWriter {
  #buffer = Buffer.allocUnsafe(initialBytes);
  #size = 0;

  /** An integer from 0 to 2^53 - 1. Throws RangeError otherwise. */
  number(value: number): void {
    if (!Number.isSafeInteger(value) || value < 0)
      throw new RangeError(`${value} is not a non-negative integer`);
    this.#reserve(8);
    let rest = value;
    while (rest >= sevenBits) {
      this.#buffer[this.#size] = (rest % sevenBits) + sevenBits;
      this.#size += 1;
      rest = Math.floor(rest / sevenBits);
    }
    this.#buffer[this.#size] = rest;
    this.#size += 1;
  }

  /** UTF-8 without a length. */
  bareText(text: string, bytes: number): void {
    this.#reserve(bytes);
    this.#size += this.#buffer.write(text, this.#size, bytes, 'utf8');
  }

  text(text: string): void {
    const bytes = Buffer.byteLength(text, 'utf8');
    this.number(bytes);
    this.bareText(text, bytes);
  }

  /** The written bytes. Valid until the next write. */
  get written(): Buffer {
    return this.#buffer.subarray(0, this.#size);
  }

  clear(): void {
    this.#size = 0;
  }

  #reserve(bytes: number): void {
    const needed = this.#size + bytes;
    if (needed <= this.#buffer.length) return;
    const larger = Buffer.allocUnsafe(Math.max(needed, 2 * this.#buffer.length));
    this.#buffer.copy(larger, 0, 0, this.#size);
    this.#buffer = larger;
  }
}

/** All methods throw RangeError at the end of the bytes. */
export class ByteReader {
  readonly #bytes: Buffer;
  #position = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  get atEnd(): boolean {
    return this.#position >= this.#bytes.length;
  }

  #byte(): number {
    const value = this.#bytes[this.#position];
    if (value === undefined) throw new RangeError('ends too early');
    this.#position += 1;
    return value;
  }

  number(): number {
    let value = 0;
    for (let unit = 1; ; unit *= sevenBits) {
      const next = this.#byte();
      value += (next % sevenBits) * unit;
      if (!Number.isSafeInteger(value)) throw new RangeError('a number is too large');
      if (next < sevenBits) return value;
    }
  }

  bareText(bytes: number): string {
    const end = this.#position + bytes;
    if (end > this.#bytes.length) throw new RangeError('ends too early');
    const text = this.#bytes.toString('utf8', this.#position, end);
    this.#position = end;
    return text;
  }

  text(): string {
    return this.bareText(this.number());
  }
}
