// Decodes the protobuf messages of etcd/raft.

import type { Type } from 'protobufjs';
import { isJsonObject, type Json } from '../../../../checkers/json.ts';
import { library } from '../../libraries.ts';

/** The fields of raftpb that the rules need. */
const schema = `syntax = "proto3";
  message Entry { int32 type = 1; uint64 term = 2; bytes data = 4; }
  message SnapshotMetadata { uint64 index = 2; uint64 term = 3; }
  message Snapshot { SnapshotMetadata metadata = 2; }
  message Message {
    int32 type = 1; uint64 term = 4; uint64 logTerm = 5; uint64 index = 6; repeated Entry entries = 7;
    uint64 commit = 8; Snapshot snapshot = 9; bool reject = 10; uint64 rejectHint = 11;
  }`;

export type Entry = {
  readonly type: number;
  readonly term: number;
  readonly data: string;
};

export type Message = {
  readonly type: number;
  readonly term: number;
  readonly logTerm: number;
  readonly index: number;
  readonly entries: readonly Entry[];
  readonly commit: number;
  readonly snapshot: { readonly metadata: { readonly index: number; readonly term: number } };
  readonly reject: boolean;
  readonly rejectHint: number;
};

export interface Decoded {
  readonly Entry: Entry;
  readonly Message: Message;
}

const types: Partial<Record<keyof Decoded, Type>> = {};

export function decode<Name extends keyof Decoded>(name: Name, bytes: Buffer): Decoded[Name] {
  const type = types[name] ?? library('protobuf').parse(schema).root.lookupType(name);
  types[name] = type;
  return type.toObject(type.decode(bytes), { defaults: true, longs: Number, bytes: String }) as Decoded[Name];
}

/** A message that may be etcd/raft's. Any protobuf message with three numbers in its first fields can be decoded as one. */
export interface Unmarshaled {
  /** The fields that were not set are zero. */
  readonly message: Message;
  /** The names of the fields that were set. `unknown` stands for any that raftpb does not have. */
  readonly fields: readonly string[];
}

const [varint, delimited] = [0, 2];
const tagOf = (number: number, wireType: number): number => number * 8 + wireType;
const fieldNames = new Map([
  [tagOf(1, varint), 'type'],
  [tagOf(2, varint), 'to'],
  [tagOf(3, varint), 'from'],
  [tagOf(4, varint), 'term'],
  [tagOf(5, varint), 'logTerm'],
  [tagOf(6, varint), 'index'],
  [tagOf(7, delimited), 'entries'],
  [tagOf(8, varint), 'commit'],
  [tagOf(9, delimited), 'snapshot'],
  [tagOf(10, varint), 'reject'],
  [tagOf(11, varint), 'rejectHint'],
  [tagOf(12, delimited), 'context'],
  [tagOf(13, varint), 'vote'],
]);

/** Encoders write fields in the order of their numbers, and the library always sets the type. */
export function mayBeginRaftpb(bytes: Buffer): boolean {
  return bytes[0] === tagOf(1, varint);
}

/** Undefined unless the bytes are protobuf with a type, a receiver and a sender, and no text in place of a term or a position. */
export function unmarshal(bytes: Buffer): Unmarshaled | undefined {
  try {
    const parts = split(bytes);
    const fields = [...new Set(parts.map(({ tag }) => fieldNames.get(tag) ?? 'unknown'))];
    const isAddressed = ['type', 'to', 'from'].every((name) => fields.includes(name));
    // Such text may be a message in JSON.
    const isEnvelope = parts.some(({ tag }) => (tag & 7) === delimited && tag < tagOf(7, varint));
    if (!isAddressed || isEnvelope) return undefined;
    // The decoder would take a field of another type for raftpb's field of that number.
    const known = parts.filter(({ tag }) => fieldNames.has(tag)).map((part) => part.bytes);
    return { message: decode('Message', Buffer.concat(known)), fields };
  } catch {
    return undefined;
  }
}

/** Each field with its tag. Throws unless the bytes are protobuf. */
function split(bytes: Buffer): readonly { readonly tag: number; readonly bytes: Buffer }[] {
  const reader = library('protobuf').Reader.create(bytes);
  const parts = [];
  while (reader.pos < reader.len) {
    const [start, tag] = [reader.pos, reader.uint32()];
    reader.skipType(tag & 7);
    parts.push({ tag, bytes: bytes.subarray(start, reader.pos) });
  }
  return parts;
}

/** Decodes the accepted messages among those that an envelope has in base64. Undefined if it has none. */
export function withUnmarshaled(
  json: Json | undefined,
  accepts: (candidate: Unmarshaled) => boolean,
  depth = 3,
): Json | undefined {
  if (typeof json === 'string') {
    const candidate = /^C[AB]/.test(json) ? unmarshal(Buffer.from(json, 'base64')) : undefined;
    return candidate !== undefined && accepts(candidate) ? candidate.message : undefined;
  }
  if (typeof json !== 'object' || json === null || depth === 0) return undefined;
  const members = Object.entries(json).map(([name, value]) => ({
    name,
    value,
    decoded: withUnmarshaled(value, accepts, depth - 1),
  }));
  if (members.every(({ decoded }) => decoded === undefined)) return undefined;
  return isJsonObject(json)
    ? Object.fromEntries(members.map(({ name, value, decoded }) => [name, decoded ?? value]))
    : members.map(({ value, decoded }) => decoded ?? value ?? null);
}
