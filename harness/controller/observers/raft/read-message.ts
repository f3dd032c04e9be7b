// Turns JSON that a node has sent into the paper's messages, with the adapter's function for other names.

import { isJsonObject, type Json } from '../../../../checkers/json.ts';
import type { RaftMessage } from '../../../../checkers/raft/events.ts';
import { recognize, type Wrapping } from '../../../../checkers/raft/reading/recognize.ts';
import { unreadMessage } from '../../../../checkers/raft/reading/unread.ts';
import { errorText } from '../../../core/error-text.ts';
import type { RaftRole } from '../../../facts/raft-roles.ts';
import { withUnmarshaled } from '../../../traffic/protocols/rafthttp/raftpb.ts';
import { hasZeros, type MarshaledRaftpb } from './marshaled-raftpb.ts';

export const unrelated: RaftMessage = { type: 'other', isUnrelated: true };

export function isUnrelated(message: RaftMessage): boolean {
  return message.type === 'other' && message.isUnrelated === true;
}

export interface Delivery extends Wrapping {
  readonly channel?: number | undefined;
  /** Without it, marshaled messages are read only if they have their zeros. */
  readonly marshaled?: MarshaledRaftpb | undefined;
}

interface Reading {
  readonly messages: readonly RaftMessage[];
  /** What the adapter's function has returned. */
  readonly mapped: Json | undefined;
}

/** `clean` gets the JSON after the adapter's function. Throws if that function does. */
export function readMessages(
  json: Json,
  wrapping: Delivery,
  { system, group }: RaftRole,
  clean = (each: Json): Json => each,
): Reading {
  const mapped = mappedBy(system, json, wrapping);
  if (isEmpty(mapped)) return { messages: [unrelated], mapped };
  if (mapped !== undefined) wrapping.raftpb?.ruleOut();
  // The function's result says by itself which message it is.
  const messages =
    mapped === undefined
      ? readUnmapped(clean(json), wrapping)
      : recognize(clean(mapped), { request: wrapping.request, original: json });
  return {
    messages: group === undefined ? messages : messages.map((each) => inGroup(each, group, wrapping)),
    mapped,
  };
}

function readUnmapped(json: Json, wrapping: Delivery): readonly RaftMessage[] {
  const messages = recognize(json, wrapping);
  // A short message in base64 may look like a word, and its envelope like one that holds nothing.
  if (messages.some(({ type }) => type !== 'other')) return messages;
  const { label, request, marshaled } = wrapping;
  const decoded = withUnmarshaled(json, (each) => marshaled?.accepts(each) ?? hasZeros(each));
  if (decoded === undefined) return messages;
  const read = recognize(decoded, { label, request });
  return marshaled?.marked(read) ?? read;
}

function isEmpty(json: Json | undefined): boolean {
  return isJsonObject(json) && Object.keys(json).length === 0;
}

function inGroup(message: RaftMessage, group: string, { request }: Wrapping): RaftMessage {
  // A response may have taken over the group of its request, which has the role's name already.
  if (message.group !== undefined && message.group === request?.group) return message;
  return { ...message, group: [group, message.group ?? []].flat().join(' ') };
}

function mappedBy(
  { raftMessage }: RaftRole['system'],
  json: Json,
  { label = '', channel }: Delivery,
): Json | undefined {
  try {
    return raftMessage?.(json, label, channel) ?? undefined;
  } catch (cause) {
    const { outline = 'a message' } = unreadMessage(json);
    throw new Error(`the adapter's raftMessage threw for ${outline}: ${errorText(cause)}`, { cause });
  }
}
