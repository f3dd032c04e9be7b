// A growing buffer of integers and strings. Pure.

/** An integer has seven bits in each byte, lowest first. The eighth says that another byte follows. */
const base = 0x80;
const maxIntegerBytes = 8;

export class Bytes {
  length = 0;
  /** Where the next read begins. */
  position = 0;
  #buffer: Buffer;

  constructor(buffer = Buffer.alloc(0)) {
    this.#buffer = buffer;
    this.length = buffer.length;
  }

  /** `value` must be a safe integer that is not negative. */
  writeInteger(value: number): void {
    this.#reserve(maxIntegerBytes);
    let rest = value;
    for (; rest >= base; rest = Math.floor(rest / base)) this.#buffer[this.length++] = base + (rest % base);
    this.#buffer[this.length++] = rest;
  }

  readInteger(): number {
    let value = 0;
    for (let weight = 1; ; weight *= base) {
      const byte = this.#buffer[this.position++] ?? 0;
      value += (byte % base) * weight;
      if (byte < base) return value;
    }
  }

  writeText(text: string, byteLength: number): void {
    this.#reserve(byteLength);
    this.length += this.#buffer.write(text, this.length);
  }

  readText(byteLength: number): string {
    this.position += byteLength;
    return this.#buffer.toString('utf8', this.position - byteLength, this.position);
  }

  /** Moves the contents to a buffer of their exact size. */
  take(): Bytes {
    const taken = new Bytes(Buffer.from(this.#buffer.subarray(0, this.length)));
    this.length = 0;
    return taken;
  }

  #reserve(byteLength: number): void {
    const needed = this.length + byteLength;
    if (needed > this.#buffer.length) this.#buffer = Buffer.concat([this.#buffer], 2 * needed);
  }
}
