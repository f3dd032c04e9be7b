// JSON in the messages of a WebSocket (RFC 6455, section 5). Pure.

import type { Input, Reading } from '../../input.ts';
import { maxMessageBytes, type Obstacle, tooLarge, UnreadableError } from '../../payload.ts';
import { payloadsIn } from '../json/json-scanner.ts';

interface Frame {
  readonly isFinal: boolean;
  readonly isCompressed: boolean;
  readonly isControl: boolean;
  readonly data: Buffer;
}

const compression: Obstacle = {
  seen: 'compressed WebSocket messages',
  remedy: 'turn off permessage-deflate between the nodes',
};

export function* readWebSocket(input: Input): Reading {
  for (;;) {
    const { isCompressed, data } = yield* readMessage(input);
    for (const payload of isCompressed ? [{ obstacle: compression }] : payloadsIn(data)) input.emit(payload);
  }
}

function* readMessage(input: Input): Reading<Pick<Frame, 'isCompressed' | 'data'>> {
  const fragments: Buffer[] = [];
  let isCompressed = false;
  for (let size = 0; size <= maxMessageBytes;) {
    const frame = yield* readFrame(input);
    if (frame.isControl) continue;
    isCompressed ||= frame.isCompressed;
    size += frame.data.length;
    if (frame.data.length > 0) fragments.push(frame.data);
    if (frame.isFinal) return { isCompressed, data: Buffer.concat(fragments) };
  }
  throw new UnreadableError(tooLarge);
}

function* readFrame(input: Input): Reading<Frame> {
  const [flags = 0, second = 0] = yield* input.take(2);
  let size = second & 0x7f;
  if (size === 126) size = (yield* input.take(2)).readUInt16BE();
  else if (size === 127) size = Number((yield* input.take(8)).readBigUInt64BE());
  const mask = second & 0x80 ? yield* input.take(4) : undefined;
  const data = Buffer.from(yield* input.take(size));
  if (mask !== undefined)
    for (let i = 0; i < size; i++) data[i] = (data[i] as number) ^ (mask[i % 4] as number);
  return {
    isFinal: (flags & 0x80) !== 0,
    isCompressed: (flags & 0x40) !== 0,
    isControl: (flags & 0x08) !== 0,
    data,
  };
}
