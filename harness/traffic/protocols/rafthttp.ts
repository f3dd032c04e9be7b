// etcd's peer transport. A receiver opens two streams to each peer, so most messages travel in HTTP responses that never end.
// Snapshots are posted, and so are messages while a stream is down. The result has the paper's names.

import { fromRaftpb } from '../../../checkers/raft/reading/libraries/etcd.ts';
import { Members } from '../../../checkers/raft/reading/members.ts';
import type { Input, Reading } from '../input.ts';
import { beginsWith, type Protocol } from '../protocol.ts';
import { type HttpMessage, httpDecoder } from './http/messages.ts';
import { type Decoded, decode, type Entry, type Message } from './rafthttp/raftpb.ts';

/** The first byte of each item in the stream of appends. */
const appendForms = { keepAlive: 0, continued: 1, whole: 2 };

export const rafthttp: Protocol = {
  name: 'rafthttp',
  carries: 'raft',
  recognizes(first, side) {
    const hasPath = ['GET /raft', 'POST /raft'].some((start) => beginsWith(first, start) !== false);
    if (side === 'callee' || !hasPath) return false;
    // Other stores have these paths too. A connection that begins with a probe is used again for messages.
    const text = first.toString('latin1');
    if (/^GET \/raft\/probing |^X-Etcd-Cluster-ID:/im.test(text)) return true;
    return /\n\r?\n/.test(text) ? false : undefined;
  },
  decoder: (_, tunnel) =>
    httpDecoder(function* (_input, message, passBody) {
      yield* passBody((body) => readBody(body, message));
    }, tunnel),
};

function* readBody(body: Input, { request: { path }, status, headers }: HttpMessage): Reading {
  if (status === undefined) {
    if (path === '/raft')
      emit(body, decode('Message', yield* body.take(Number(headers.get('content-length')))));
    // The database follows the message.
    else if (path === '/raft/snapshot') emit(body, yield* readSized(body, 'Message'));
  } else if (status === 200 && path.startsWith('/raft/stream/msgapp')) {
    yield* readAppends(body);
  } else if (status === 200 && path.startsWith('/raft/stream/message')) {
    for (;;) emit(body, yield* readSized(body, 'Message'));
  }
}

/** An append that continues the one before it has only its entries and the commit index. */
function* readAppends(body: Input): Reading {
  let last: Message | undefined;
  for (;;) {
    const [form] = yield* body.take(1);
    if (form === appendForms.keepAlive) continue;
    if (form === appendForms.whole) {
      last = yield* readSized(body, 'Message');
    } else if (form === appendForms.continued && last !== undefined) {
      const entries = yield* readEntries(body);
      const index = last.index + last.entries.length;
      last = { ...last, index, logTerm: last.term, entries, commit: yield* readNumber(body) };
    } else {
      throw new Error('not an append');
    }
    emit(body, last);
  }
}

function* readEntries(body: Input): Reading<readonly Entry[]> {
  const count = yield* readNumber(body);
  // Measuring them first applies the limit for one message to all together.
  let size = 0;
  for (let i = 0; i < count; i++) size += 8 + Number((yield* body.peek(size + 8)).readBigUInt64BE(size));
  const entries: Entry[] = [];
  while (entries.length < count) entries.push(yield* readSized(body, 'Entry'));
  return entries;
}

function* readNumber(body: Input): Reading<number> {
  return Number((yield* body.take(8)).readBigUInt64BE());
}

function* readSized<Name extends keyof Decoded>(body: Input, name: Name): Reading<Decoded[Name]> {
  return decode(name, yield* body.take(yield* readNumber(body)));
}

function emit(body: Input, message: Message): void {
  const json = fromRaftpb(new Members('').with(message));
  if (json !== undefined) body.emit({ json });
}
