// A layer may have many zstd frames, such as one for each file. Node.js 26.1 silently stops where a frame ends with a chunk of its
// input, so this splits the stream by the headers that RFC 8878 defines.

import { pipeline, Readable } from 'node:stream';
import { createZstdDecompress } from 'node:zlib';

const frameMagic = 0xfd2fb528;
/** The last four bits may have any value. */
const skippableMagic = 0x184d2a50;
const runLengthBlock = 1;

export async function* decompressFrames(source: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const input = new ByteReader(source);
  while (await input.hasMore()) {
    const start = await input.read(4);
    const magic = start.readUInt32LE();
    if (magic === frameMagic) {
      // An error destroys the last stream, whose reader then throws it.
      yield* pipeline(Readable.from(frameAfter(start, input)), createZstdDecompress(), () => undefined);
    } else if (magic >>> 4 === skippableMagic >>> 4) await input.skip((await input.read(4)).readUInt32LE());
    else throw new Error('its zstd data is damaged');
  }
}

async function* frameAfter(magic: Buffer, input: ByteReader): AsyncGenerator<Buffer> {
  const descriptor = await input.read(1);
  const flags = descriptor.readUInt8();
  const [isSingleSegment, hasChecksum] = [(flags & 0x20) !== 0, (flags & 0x04) !== 0];
  const windowBytes = isSingleSegment ? 0 : 1;
  const dictionaryIdBytes = [0, 1, 2, 4][flags & 3] as number;
  const contentSizeBytes = [Number(isSingleSegment), 2, 4, 8][flags >> 6] as number;
  yield Buffer.concat([
    magic,
    descriptor,
    await input.read(windowBytes + dictionaryIdBytes + contentSizeBytes),
  ]);
  for (let isLast = false; !isLast;) {
    const header = await input.read(3);
    const bits = header.readUIntLE(0, 3);
    isLast = (bits & 1) === 1;
    const contentBytes = ((bits >> 1) & 3) === runLengthBlock ? 1 : bits >> 3;
    yield Buffer.concat([header, await input.read(contentBytes + (isLast && hasChecksum ? 4 : 0))]);
  }
}

class ByteReader {
  readonly #chunks: AsyncIterator<Buffer>;
  #rest: Buffer = Buffer.alloc(0);

  constructor(source: AsyncIterable<Buffer>) {
    this.#chunks = source[Symbol.asyncIterator]();
  }

  async hasMore(): Promise<boolean> {
    while (this.#rest.length === 0) {
      const { done, value } = await this.#chunks.next();
      if (done === true) return false;
      this.#rest = value;
    }
    return true;
  }

  async read(length: number): Promise<Buffer> {
    const parts: Buffer[] = [];
    await this.skip(length, (part) => parts.push(part));
    return Buffer.concat(parts);
  }

  async skip(length: number, onPart?: (part: Buffer) => void): Promise<void> {
    for (let left = length; left > 0;) {
      if (!(await this.hasMore())) throw new Error('it is truncated');
      const part = this.#rest.subarray(0, left);
      this.#rest = this.#rest.subarray(part.length);
      left -= part.length;
      onPart?.(part);
    }
  }
}
