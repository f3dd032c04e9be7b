// Decodes the HPACK header blocks that one side of an HTTP/2 connection sends.

import { library } from '../../libraries.ts';

/** An absent header is empty. */
export interface Headers {
  readonly path: string;
  readonly contentType: string;
  readonly encoding: string;
  /** Every header, by its name. */
  readonly all: Readonly<Record<string, string>>;
}

interface Header {
  readonly name: string;
  readonly value: string;
}

interface Table {
  lookup(index: number): Header;
  add(name: string, value: string, nameSize: number, valueSize: number): void;
  updateSize(size: number): void;
}

interface Bits {
  readonly buffer: { peekUInt8(): number };
  skipBits(count: number): void;
  push(bytes: Buffer): void;
  isEmpty(): boolean;
  decodeBit(): number;
  decodeInt(): number;
  decodeStr(): Uint8Array | number[];
}

/** The library's decompressor is a stream, which is costly to make for each connection. These are its synchronous parts. */
interface Hpack {
  readonly table: { create(options: { maxSize: number }): Table };
  readonly decoder: { create(): Bits };
}

const initialTableBytes = 4_096;
const maxTableBytes = 1024 * 1024;

export class HeaderDecoder {
  readonly #table: Table;
  readonly #bits: Bits;

  constructor() {
    const { table, decoder } = library('hpack') as Hpack;
    this.#bits = decoder.create();
    this.#table = table.create({ maxSize: maxTableBytes });
    this.#table.updateSize(initialTableBytes);
  }

  /** Blocks refer to earlier ones, so all of them must be decoded, in order. */
  decode(block: Buffer): Headers {
    const all: Record<string, string> = {};
    if (block.length > 0) this.#bits.push(block);
    while (!this.#bits.isEmpty()) {
      const header = this.#next();
      if (header !== undefined) all[header.name] = header.value;
    }
    const { ':path': path = '', 'content-type': contentType = '', 'grpc-encoding': encoding = '' } = all;
    return { path, contentType, encoding, all };
  }

  /** The first bit that is set tells the forms apart (RFC 7541, section 6). */
  #next(): Header | undefined {
    const bits = this.#bits;
    if (bits.decodeBit()) return this.#table.lookup(bits.decodeInt());
    if (bits.decodeBit()) {
      const header = this.#literal();
      this.#table.add(header.name, header.value, header.name.length, header.value.length);
      return header;
    }
    if (bits.decodeBit()) {
      this.#table.updateSize(bits.decodeInt());
      return undefined;
    }
    // "Never indexed" only matters to proxies.
    bits.decodeBit();
    return this.#literal();
  }

  #literal(): Header {
    const index = this.#bits.decodeInt();
    const name = index === 0 ? this.#text() : this.#table.lookup(index).name;
    return { name, value: this.#text() };
  }

  #text(): string {
    // For an empty string, the library calls `new Buffer`, which prints a deprecation warning.
    if (this.#bits.buffer.peekUInt8() === 0) {
      this.#bits.skipBits(8);
      return '';
    }
    return Buffer.from(this.#bits.decodeStr()).toString('latin1');
  }
}
