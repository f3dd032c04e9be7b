// Frames on a byte stream: a header, then JSON. The header has three big-endian numbers of four bytes: the length of the
// rest, its CRC-32, and the XOR of both, so that a damaged length is noticed at once. TCP's checksum misses some damage
// (Stone and Partridge, 2000), and one changed digit could become a term that no node was ever in, which the whole cluster
// would adopt.

import { checksum } from '../storage/checksum.ts';

/** No message is larger. A larger length is invalid, and no memory is reserved for it. */
const maxFrameBytes = 16 * 1024 * 1024;

export const frameHeaderBytes = 12;

export class FrameError extends Error {
  override name = 'FrameError';
}

export function encodeFrame(payload: unknown): Buffer {
  const text = JSON.stringify(payload);
  const length = Buffer.byteLength(text, 'utf8');
  const frame = Buffer.allocUnsafe(frameHeaderBytes + length);
  frame.write(text, frameHeaderBytes, length, 'utf8');
  const sum = checksum(frame, frameHeaderBytes);
  frame.writeUInt32BE(length, 0);
  frame.writeUInt32BE(sum, 4);
  frame.writeUInt32BE((length ^ sum) >>> 0, 8);
  return frame;
}

/** Decodes frames from a stream that may be split anywhere. Unusable after an error. */
export class FrameDecoder {
  readonly #limit: number;
  #chunks: Buffer[] = [];
  #buffered = 0;
  /** The header of an incomplete frame. */
  #head: Buffer | undefined;

  constructor(limit: number = maxFrameBytes) {
    this.#limit = limit;
  }

  /** Adds bytes and returns {@link frames}. */
  push(bytes: Buffer): Iterable<unknown> {
    this.#chunks.push(bytes);
    this.#buffered += bytes.length;
    return this.frames();
  }

  /** Decodes the payload of each complete frame when it is asked for. Throws FrameError if the bytes are not valid. */
  *frames(): Iterable<unknown> {
    for (;;) {
      if (this.#head === undefined) {
        if (this.#buffered < frameHeaderBytes) return;
        this.#head = this.#take(frameHeaderBytes);
      }
      const head = this.#head;
      const length = this.#lengthIn(head);
      if (this.#buffered < length) return;
      this.#head = undefined;
      yield payloadIn(head, this.#take(length));
    }
  }

  #lengthIn(head: Buffer): number {
    const length = head.readUInt32BE(0);
    if ((length ^ head.readUInt32BE(4)) >>> 0 !== head.readUInt32BE(8)) {
      throw new FrameError('invalid frame header: corrupted, or from another protocol');
    }
    if (length === 0 || length > this.#limit) {
      throw new FrameError(`a frame of ${length} bytes; expected 1 to ${this.#limit}`);
    }
    return length;
  }

  #take(size: number): Buffer {
    const first = this.#chunks[0];
    const all = this.#chunks.length === 1 && first !== undefined ? first : Buffer.concat(this.#chunks);
    this.#chunks = all.length === size ? [] : [all.subarray(size)];
    this.#buffered -= size;
    return all.subarray(0, size);
  }
}

function payloadIn(head: Buffer, body: Buffer): unknown {
  if (checksum(body) !== head.readUInt32BE(4)) throw new FrameError('a frame that was corrupted in transit');
  try {
    return JSON.parse(body.toString('utf8'));
  } catch {
    throw new FrameError('a frame that is not JSON');
  }
}

/** The content of one whole frame, for observers. Throws FrameError. */
export function payloadOf(frame: Buffer): unknown {
  return payloadIn(frame, frame.subarray(frameHeaderBytes));
}
