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
    const needed = this.length + maxIntegerBytes;
    if (needed > this.#buffer.length) this.#buffer = Buffer.concat([this.#buffer], 2 * needed);
    let rest = value;
    for (; rest >= base; rest = Math.floor(rest / base)) this.#buffer[this.length++] = base + (rest % base);
    this.#buffer[this.length++] = rest;
  }

  readInteger(): number {
    const first = this.#buffer[this.position++] ?? 0;
    if (first < base) return first;
    let value = first - base;
    for (let weight = base; ; weight *= base) {
      const byte = this.#buffer[this.position++] ?? 0;
      value += (byte % base) * weight;
      if (byte < base) return value;
    }
  }

  /** By UTF-16 code units. For strings as short as IDs and hashes, that is faster than Buffer's native codecs. */
  writeText(text: string): void {
    for (let i = 0; i < text.length; i++) this.writeInteger(text.charCodeAt(i));
  }

  readText(length: number): string {
    let text = '';
    for (let i = 0; i < length; i++) text += String.fromCharCode(this.readInteger());
    return text;
  }

  /** Moves the contents to a buffer of their exact size. */
  take(): Bytes {
    const taken = new Bytes(Buffer.from(this.#buffer.subarray(0, this.length)));
    this.length = 0;
    return taken;
  }
}
