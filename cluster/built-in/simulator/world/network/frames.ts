// The messages between two nodes in a stream of bytes, see server/peers/frames.ts.

import type { Link } from '../../../../../harness/core/environment.ts';
import type { Message } from '../../../raft/messages.ts';
import { frameHeaderBytes, payloadOf } from '../../../server/peers/frames.ts';

export class Frame {
  /** Number of the frame on its link, from 0. */
  readonly n: number;
  /** Includes the header. */
  readonly bytes: Buffer;
  #payload: unknown;

  constructor(n: number, bytes: Buffer) {
    this.n = n;
    this.bytes = bytes;
  }

  payload(): unknown {
    this.#payload ??= payloadOf(this.bytes);
    return this.#payload;
  }
}

/** Decides what happens to a frame between machines when it is sent. Other frames can overtake a delayed one. */
export type Adversary = (link: Link, frame: Frame) => 'pass' | 'drop' | { readonly delayUs: number };

/**
 * Called for every frame between machines. `sent` is reported before the sender continues. If the sender is killed then, this frame
 * still leaves, but no later one.
 */
export type FrameObserver = (link: Link, frame: Frame, phase: 'sent' | 'delivered') => void;

/** Bytes that are not a sequence of complete frames stay in one piece. */
export function splitFrames(bytes: Buffer): readonly Buffer[] {
  const frames: Buffer[] = [];
  for (let at = 0; at < bytes.length;) {
    const end = at + frameHeaderBytes + (at + 4 <= bytes.length ? bytes.readUInt32BE(at) : Infinity);
    if (end > bytes.length) return [bytes];
    frames.push(bytes.subarray(at, end));
    at = end;
  }
  return frames;
}

const raftFramePrefix = '{"kind":"raft"';

/** Raft tolerates lost, repeated and reordered messages. A forwarded request must not arrive twice. */
export function isRaftFrame({ bytes }: Frame): boolean {
  return (
    bytes.toString('latin1', frameHeaderBytes, frameHeaderBytes + raftFramePrefix.length) === raftFramePrefix
  );
}

/** Undefined for other frames. */
export function raftMessageOf(frame: Frame): Message | undefined {
  return isRaftFrame(frame) ? (frame.payload() as { readonly message: Message }).message : undefined;
}
