// Identifies a snapshot message by its content, which tells a resent snapshot from the next chunk of a transfer.

import { createHash } from 'node:crypto';
import type { RaftMessage } from '../../../../checkers/raft/events.ts';
import type { Payload } from '../../../traffic/payload.ts';

/** Chunks without an offset may be identical, but then have a flag such as `done: false` or `isLastChunk: false`. */
const unfinished = /(?:done|last|final|eof)\w{0,8}":false/i;

export function withSnapshotHash(message: RaftMessage, { json, label, framing }: Payload): RaftMessage {
  if (message.type !== 'snapshot') return message;
  const content = JSON.stringify([label, framing, json]);
  if (unfinished.test(content)) return message;
  const hash = createHash('sha256').update(content).digest('hex').slice(0, 16);
  return { ...message, content: { hash, bytes: content.length } };
}
