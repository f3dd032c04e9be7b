// Reads gob's numbers and strings from bytes that have arrived. Pure.

import { jsonFloat, jsonInteger } from '../rpc-values.ts';

export class TruncatedError extends Error {}

const maxNumberBytes = 9;

/** A number below 128 is one byte. Any other begins with the negated count of its big-endian bytes. */
export function numberSize(firstByte: number): number {
  return firstByte < 0x80 ? 1 : 1 + 0x100 - firstByte;
}

export class Cursor {
  readonly #bytes: Buffer;
  #at = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  get left(): number {
    return this.#bytes.length - this.#at;
  }

  /** The bytes that are left, as Latin-1 text. */
  peekRest(): string {
    return this.#bytes.toString('latin1', this.#at);
  }

  skipRest(): void {
    this.#at = this.#bytes.length;
  }

  /** A length, or another unsigned number that need not be exact if it is huge. */
  count(): number {
    return Number(this.#bits());
  }

  unsigned(): number | string {
    const bits = this.#bits();
    return typeof bits === 'number' ? bits : jsonInteger(bits);
  }

  /** The lowest bit is the sign. */
  signed(): number | string {
    const bits = this.#bits();
    if (typeof bits === 'number') return bits % 2 === 0 ? bits / 2 : -(bits + 1) / 2;
    return jsonInteger(bits % 2n === 0n ? bits >> 1n : ~(bits >> 1n));
  }

  /** Its bytes are reversed. */
  float(): number | string {
    const bytes = Buffer.alloc(8);
    bytes.writeBigUInt64BE(BigInt(this.#bits()));
    return jsonFloat(bytes.readDoubleLE());
  }

  text(encoding: 'utf8' | 'base64'): string {
    const start = this.#advance(this.count());
    return this.#bytes.toString(encoding, start, this.#at);
  }

  #bits(): number | bigint {
    const first = this.#bytes.readUInt8(this.#advance(1));
    const size = numberSize(first) - 1;
    if (size === 0) return first;
    if (size >= maxNumberBytes) throw new RangeError('a number has more than 64 bits');
    const start = this.#advance(size);
    if (size <= 6) return this.#bytes.readUIntBE(start, size);
    return BigInt(`0x${this.#bytes.toString('hex', start, this.#at)}`);
  }

  /** Returns the position before. */
  #advance(size: number): number {
    if (size > this.left) throw new TruncatedError();
    this.#at += size;
    return this.#at - size;
  }
}
