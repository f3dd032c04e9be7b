// Splits an HTTP/2 connection into the bodies of its streams.

import { Input, type Reading } from '../../input.ts';
import { maxMessageBytes, type Obstacle, UnreadableError } from '../../payload.ts';
import { beginsWith, type Side } from '../../protocol.ts';
import { HeaderDecoder, type Headers } from './headers.ts';

export const preface = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';
export const frameTypes = { data: 0, headers: 1, reset: 3, settings: 4, pushPromise: 5, continuation: 9 };
export const frameFlags = { endStream: 0x01, endHeaders: 0x04, padded: 0x08, priority: 0x20 };
const frameHeaderBytes = 9;
const priorityBytes = 5;
const settingBytes = 6;

export const maxOpenStreams = 10_000;
const maxHeaderBytes = 1024 * 1024;
const maxBufferedBytes = 4 * maxMessageBytes;

const tooManyStreams: Obstacle = {
  seen: `more than ${maxOpenStreams} unfinished gRPC calls on one connection`,
};
const headersTooLarge: Obstacle = { seen: `HTTP/2 headers of more than ${maxHeaderBytes >> 20} MiB` };
const tooMuchBuffered: Obstacle = {
  seen: `more than ${maxBufferedBytes >> 20} MiB of unfinished gRPC messages on one connection`,
};

/** A server may send its SETTINGS frame before the client's preface. */
export function beginsHttp2(first: Buffer, side: Side): boolean | undefined {
  if (side === 'caller') return beginsWith(first, preface);
  const size = first[2] ?? 0;
  const header = String.fromCharCode(0, 0, size, frameTypes.settings, 0, 0, 0, 0, 0);
  return size % settingBytes === 0 && beginsWith(first, header);
}

/** It is called once for each side of a stream. */
type BodyDecoder = (body: Input, side: Side, headers: Headers) => Reading;
type OpenStream = (id: number, request: Headers) => BodyDecoder;

interface Stream extends Record<Side, 'idle' | Input | 'ended'> {
  readonly decode: BodyDecoder;
}

interface Frame {
  readonly size: number;
  readonly type: number;
  readonly flags: number;
  readonly streamId: number;
}

export class Http2Connection {
  readonly #openStream: OpenStream;
  readonly #streams = new Map<number, Stream>();
  #lastStreamId = 0;
  #bufferedBytes = 0;

  constructor(openStream: OpenStream) {
    this.#openStream = openStream;
  }

  *read(input: Input, side: Side): Reading {
    if (side === 'caller' && !beginsWith(yield* input.take(preface.length), preface))
      throw new RangeError('the preface is missing');
    const headers = new HeaderDecoder();
    for (;;) {
      const frame = yield* takeFrameHeader(input);
      switch (frame.type) {
        case frameTypes.headers:
          this.#beginBody(input, side, frame, headers.decode(yield* takeHeaderBlock(input, frame)));
          break;
        case frameTypes.data:
          yield* this.#passData(input, side, frame);
          break;
        case frameTypes.reset:
          yield* input.pass(frame.size);
          this.#endBody(frame, 'caller');
          this.#endBody(frame, 'callee');
          break;
        case frameTypes.pushPromise:
        case frameTypes.continuation:
          throw new RangeError('a header block belongs to no call');
        default:
          yield* input.pass(frame.size);
      }
    }
  }

  /** A side's second block holds its trailers. */
  #beginBody(input: Input, side: Side, frame: Frame, headers: Headers): void {
    const { streamId } = frame;
    if (side === 'caller' && streamId > this.#lastStreamId) {
      if (this.#streams.size === maxOpenStreams) throw new UnreadableError(tooManyStreams);
      this.#lastStreamId = streamId;
      this.#streams.set(streamId, {
        decode: this.#openStream(streamId, headers),
        caller: 'idle',
        callee: 'idle',
      });
    }
    const stream = this.#streams.get(streamId);
    if (stream?.[side] === 'idle') {
      const body = new Input((bytes) => stream.decode(bytes, side, headers), input);
      body.framing = headers.all;
      stream[side] = body;
    }
    if (frame.flags & frameFlags.endStream) this.#endBody(frame, side);
  }

  *#passData(input: Input, side: Side, frame: Frame): Reading {
    if (frame.streamId > this.#lastStreamId) throw new RangeError('data belongs to no call');
    const { contentBytes, paddingBytes } = yield* takePadLength(input, frame);
    for (let left = contentBytes; left > 0;) {
      const piece = yield* input.takeSome(left);
      left -= piece.length;
      const body = this.#streams.get(frame.streamId)?.[side];
      // A receiver that has reset a stream discards what was still under way.
      if (body === undefined) continue;
      if (!(body instanceof Input)) throw new RangeError('data is outside of a body');
      const before = body.available;
      body.push(piece);
      this.#bufferedBytes += body.available - before;
      if (this.#bufferedBytes > maxBufferedBytes) throw new UnreadableError(tooMuchBuffered);
    }
    yield* input.pass(paddingBytes);
    if (frame.flags & frameFlags.endStream) this.#endBody(frame, side);
  }

  #endBody({ streamId }: Frame, side: Side): void {
    const stream = this.#streams.get(streamId);
    if (stream === undefined) return;
    const body = stream[side];
    if (body instanceof Input) this.#bufferedBytes -= body.available;
    stream[side] = 'ended';
    if (stream.caller === 'ended' && stream.callee === 'ended') this.#streams.delete(streamId);
  }
}

function* takeFrameHeader(input: Input): Reading<Frame> {
  const bytes = yield* input.take(frameHeaderBytes);
  const streamId = bytes.readInt32BE(5);
  // Frames of unknown types are skipped, so this is what exposes noise.
  if (streamId < 0) throw new RangeError('the reserved bit is set');
  return { size: bytes.readUIntBE(0, 3), type: bytes.readUInt8(3), flags: bytes.readUInt8(4), streamId };
}

function* takePadLength(
  input: Input,
  { size, flags }: Frame,
): Reading<{ contentBytes: number; paddingBytes: number }> {
  if (!(flags & frameFlags.padded)) return { contentBytes: size, paddingBytes: 0 };
  const paddingBytes = (yield* input.take(1)).readUInt8();
  if (paddingBytes >= size) throw new RangeError('the padding is longer than its frame');
  return { contentBytes: size - 1 - paddingBytes, paddingBytes };
}

function* takeHeaderBlock(input: Input, first: Frame): Reading<Buffer> {
  let totalBytes = first.size;
  const takeFragment = (size: number): Reading<Buffer> => {
    if (totalBytes > maxHeaderBytes) throw new UnreadableError(headersTooLarge);
    return input.take(size);
  };
  const { contentBytes, paddingBytes } = yield* takePadLength(input, first);
  const content = yield* takeFragment(contentBytes);
  yield* input.pass(paddingBytes);
  const fragments = [first.flags & frameFlags.priority ? content.subarray(priorityBytes) : content];
  for (let frame = first; !(frame.flags & frameFlags.endHeaders);) {
    frame = yield* takeFrameHeader(input);
    if (frame.type !== frameTypes.continuation || frame.streamId !== first.streamId)
      throw new RangeError('a header block is interrupted');
    totalBytes += frameHeaderBytes + frame.size;
    fragments.push(yield* takeFragment(frame.size));
  }
  return Buffer.concat(fragments);
}
