// etcd's peer transport. A receiver opens two streams to each peer, so most messages travel in HTTP responses that never end.
// Snapshots are posted, and so are messages while a stream is down. The result has the paper's names.

import type { Type } from 'protobufjs';
import type { Json } from '../../../../checkers/json.ts';
import type { Input, Reading } from '../input.ts';
import { library } from '../libraries.ts';
import { beginsWith, type Protocol } from '../protocol.ts';
import { type HttpMessage, httpDecoder } from './http/messages.ts';

/** The fields of raftpb that the rules need. */
const schema = `syntax = "proto3";
  message Entry { int32 type = 1; uint64 term = 2; bytes data = 4; }
  message SnapshotMetadata { uint64 index = 2; uint64 term = 3; }
  message Snapshot { SnapshotMetadata metadata = 2; }
  message Message {
    int32 type = 1; uint64 term = 4; uint64 logTerm = 5; uint64 index = 6; repeated Entry entries = 7;
    uint64 commit = 8; Snapshot snapshot = 9; bool reject = 10;
  }`;

interface Entry {
  readonly type: number;
  readonly term: number;
  readonly data: string;
}

interface Message {
  readonly type: number;
  readonly term: number;
  readonly logTerm: number;
  readonly index: number;
  readonly entries: readonly Entry[];
  readonly commit: number;
  readonly snapshot: { readonly metadata: { readonly index: number; readonly term: number } };
  readonly reject: boolean;
}

interface Decoded {
  readonly Entry: Entry;
  readonly Message: Message;
}

const messageTypes = {
  append: 3,
  appendReply: 4,
  vote: 5,
  voteReply: 6,
  snapshot: 7,
  preVote: 17,
  preVoteReply: 18,
};
const normalEntry = 0;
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

const types: Partial<Record<keyof Decoded, Type>> = {};

function decode<Name extends keyof Decoded>(name: Name, bytes: Buffer): Decoded[Name] {
  const type = types[name] ?? library('protobuf').parse(schema).root.lookupType(name);
  types[name] = type;
  return type.toObject(type.decode(bytes), { defaults: true, longs: Number, bytes: String }) as Decoded[Name];
}

function emit(body: Input, message: Message): void {
  const json = inPaperNames(message);
  if (json !== undefined) body.emit({ json });
}

/** Undefined for the messages that say nothing about a log or a vote, such as proposals, reads and heartbeats. */
function inPaperNames(message: Message): Json | undefined {
  const { type, term, logTerm, index, commit, reject } = message;
  switch (type) {
    case messageTypes.append: {
      const entries = message.entries.map((entry) => ({
        term: entry.term,
        type: entry.type === normalEntry ? 'command' : 'configuration',
        data: entry.data,
      }));
      return { term, prevLogIndex: index, prevLogTerm: logTerm, entries, leaderCommit: commit };
    }
    case messageTypes.appendReply:
      if (reject) return { term, success: false, prevLogIndex: index };
      // Without an index it only tells a deposed leader the term, and may answer a heartbeat.
      return index === 0 ? undefined : { term, success: true, matchIndex: index };
    case messageTypes.vote:
    case messageTypes.preVote:
      return {
        type: 'RequestVote',
        term,
        lastLogIndex: index,
        lastLogTerm: logTerm,
        preVote: type === messageTypes.preVote,
      };
    case messageTypes.voteReply:
    case messageTypes.preVoteReply:
      return { term, voteGranted: !reject, preVote: type === messageTypes.preVoteReply };
    case messageTypes.snapshot: {
      const { metadata } = message.snapshot;
      return { term, lastIncludedIndex: metadata.index, lastIncludedTerm: metadata.term };
    }
    default:
      return undefined;
  }
}
