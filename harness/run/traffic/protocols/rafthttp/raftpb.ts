// Decodes the protobuf messages of etcd/raft.

import type { Type } from 'protobufjs';
import { isJsonObject, type Json } from '../../../../../checkers/json.ts';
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

/** The library's `Marshal` writes zeros too, so a message begins with these fields, from `type` to `index`. */
const firstTags = [0x08, 0x10, 0x18, 0x20, 0x28, 0x30];
/** `reject`, and the tag of `rejectHint`. */
const lastFields = [0, 1].map((reject) => Buffer.of(0x50, reject, 0x58));

export function mayBeginRaftpb(bytes: Buffer): boolean {
  return bytes[0] === firstTags[0];
}

/** Undefined unless the bytes are a message as the library marshals it. */
export function unmarshal(bytes: Buffer): Message | undefined {
  let at = 0;
  for (const tag of firstTags) {
    if (bytes[at++] !== tag) return undefined;
    while ((bytes[at] ?? 0) >= 0x80) at++;
    at++;
  }
  if (!lastFields.some((each) => bytes.includes(each, at))) return undefined;
  try {
    return decode('Message', bytes);
  } catch {
    return undefined;
  }
}

/** Decodes the marshaled messages that an envelope has in base64. Undefined if it has none. */
export function withUnmarshaled(json: Json | undefined, depth = 3): Json | undefined {
  if (typeof json === 'string')
    return /^C[AB]/.test(json) ? unmarshal(Buffer.from(json, 'base64')) : undefined;
  if (typeof json !== 'object' || json === null || depth === 0) return undefined;
  const members = Object.entries(json).map(([name, value]) => ({
    name,
    value,
    decoded: withUnmarshaled(value, depth - 1),
  }));
  if (members.every(({ decoded }) => decoded === undefined)) return undefined;
  return isJsonObject(json)
    ? Object.fromEntries(members.map(({ name, value, decoded }) => [name, decoded ?? value]))
    : members.map(({ value, decoded }) => decoded ?? value ?? null);
}
