// Recognizes the paper's messages in JSON: by its names in any letter case, and inside envelopes. What could be read in two ways is
// not recognized.

import { isJsonObject, type Json } from '../../json.ts';
import type { RaftMessage, RaftRequest } from '../events.ts';
import { embeddedJson } from './embedded-json.ts';
import { inlineSnapshot } from './inline-snapshot.ts';
import { type Label, readLabel } from './labels.ts';
import { fromRaftpb, isWholeRaftpb, type RaftpbEvidence } from './libraries/etcd.ts';
import { fromHashicorp, hashicorpStruct } from './libraries/hashicorp.ts';
import {
  groupNames,
  idNames,
  isBlank,
  type JsonObject,
  Members,
  normalizedName,
  opaqueNames,
} from './members.ts';
import { progressNames, replyOf } from './replies.ts';
import { requestOf } from './requests.ts';
import { isPartlyRead, outlineOf, trivialMessage, unreadMessage } from './unread.ts';

export interface Wrapping {
  /** Text that came with the JSON and may name its type, such as the path of an HTTP request. */
  readonly label?: string | undefined;
  /** The request that it answers, if the transport says so. */
  readonly request?: RaftRequest | undefined;
  /** What the node sent, if the JSON is the result of an adapter's mapping. */
  readonly original?: Json | undefined;
  /** What the run's earlier messages have shown. */
  readonly raftpb?: RaftpbEvidence | undefined;
}

/** A message is the innermost object with one of these members. */
const tellingNames = [
  'prevlogindex',
  'leadercommit',
  'lastlogindex',
  'lastincludedindex',
  'candidateid',
  'votegranted',
  'success',
  'term',
];
const maxDepth = 5;

/** One for each message in the value: a batch has several, and anything unrecognized is one `other`. */
export function recognize(value: Json, wrapping: Wrapping = {}): readonly RaftMessage[] {
  const found = search(value, new Members(wrapping.label ?? ''), wrapping, 0);
  const { original = value } = wrapping;
  if (found.length === 0) return [unreadMessage(value, original)];
  return found.map((message) =>
    lacksMember(message) ? Object.assign(message, { outline: outlineOf(original) }) : message,
  );
}

/** Only the whole run shows whether the member was omitted as a zero, or has another name. */
function lacksMember(message: RaftMessage): boolean {
  if (message.type === 'vote-reply') return message.granted === undefined;
  if (message.type === 'append-reply') return message.success === undefined;
  if (message.type === 'vote') return message.omitsIndex ?? message.last === undefined;
  if (message.type !== 'append') return false;
  return (
    message.omitsIndex ?? message.mayHoldSnapshot ?? (message.prev === undefined || isPartlyRead(message))
  );
}

function search(
  value: Json | undefined,
  outer: Members,
  wrapping: Wrapping,
  depth: number,
): readonly RaftMessage[] {
  if (depth > maxDepth) return [];
  if (typeof value === 'string')
    return value.length < 2 ? [] : search(embeddedJson(value), outer, wrapping, depth + 1);
  if (Array.isArray(value)) return searchBatch(value as readonly Json[], outer, wrapping, depth + 1);
  if (!isJsonObject(value)) return [];
  const members = outer.with(value);
  const ofLibrary = libraryMessageOf(members.withoutEnvelopes(), wrapping);
  // Beside `Addr`, `ID` names the sender.
  if (ofLibrary !== undefined)
    return [Object.assign(ofLibrary, addressOf(members.hasOwn('addr') ? outer : members, wrapping.request))];
  // These requests carry the store's data, which may look like anything.
  const isCarrier = ['prevlogindex', 'lastincludedindex', 'entries'].some((name) => members.hasOwn(name));
  const inner = isCarrier ? [] : searchMembers(value, members, wrapping, depth + 1);
  if (inner.length > 0 || !isTelling(members)) return inner;
  const message = messageOf(members, wrapping);
  return message === undefined ? [] : [Object.assign(message, addressOf(members, wrapping.request))];
}

function libraryMessageOf(members: Members, { request, raftpb }: Wrapping): RaftMessage | undefined {
  if (raftpb?.accepts(members) ?? isWholeRaftpb(members)) {
    const json = fromRaftpb(members);
    return json === undefined ? trivialMessage() : messageOf(new Members('').with(json), {});
  }
  const struct = hashicorpStruct(members, readLabel(members.label), request);
  if (struct === undefined) return undefined;
  // Only the first chunk of a streamed snapshot has a term.
  if (!members.number('term')) return trivialMessage();
  const label = struct.isReply ? `${struct.call} reply` : struct.call;
  return messageOf(new Members(label).with(fromHashicorp(members, struct)), {});
}

function isTelling(members: Members): boolean {
  return tellingNames.some((name) => members.hasOwn(name));
}

function searchMembers(
  object: JsonObject,
  members: Members,
  wrapping: Wrapping,
  depth: number,
): readonly RaftMessage[] {
  const found: { value: Json; messages: readonly RaftMessage[] }[] = [];
  for (const name in object) {
    const member = object[name];
    const value = typeof member === 'string' ? embeddedJson(member) : member;
    if (typeof value !== 'object' || (opaqueNames.has(normalizedName(name)) && isTelling(members))) continue;
    const messages = search(value, members.within(name), wrapping, depth);
    if (messages.length > 0) found.push({ value, messages });
  }
  // An envelope may have a struct for each type of message, and leave all but one unset.
  return found.flatMap(({ value, messages }) => (found.length > 1 && isBlank(value) ? [] : messages));
}

/** If some objects in a list are messages, the others are unread ones. */
function searchBatch(
  items: readonly Json[],
  outer: Members,
  wrapping: Wrapping,
  depth: number,
): readonly RaftMessage[] {
  const found = items.map((item) => ({ item, messages: search(item, outer, wrapping, depth) }));
  if (found.every(({ messages }) => messages.length === 0)) return [];
  return found.flatMap(({ item, messages }) =>
    messages.length === 0 && isJsonObject(item) ? unreadMessage(item) : messages,
  );
}

function addressOf(members: Members, request: RaftRequest | undefined): Pick<RaftMessage, 'id' | 'group'> {
  const id = members.firstScalar(idNames);
  const group = members.firstScalar(groupNames) ?? request?.group;
  return { ...(id !== undefined && { id }), ...(group !== undefined && { group }) };
}

const answerNames = ['votegranted', 'granted', 'success'];
/** A reply may repeat a position, but has none of these. */
const requestNames = ['leadercommit', 'entries'];
const positionNames = ['prevlogindex', 'lastlogterm', 'lastincludedindex'];

function messageOf(members: Members, wrapping: Wrapping): RaftMessage | undefined {
  const label = readLabel(members.label);
  const term = members.number('term') ?? members.number('currentterm');
  const side = wrapping.request === undefined ? sideOf(members, label) : 'reply';
  if (side === 'reply') return replyOf(members, term, label, wrapping);
  const request = side === undefined ? undefined : requestOf(members, term, label);
  if (request?.type !== 'append') return request;
  return Object.assign(request, inlineSnapshot(members, wrapping.original !== undefined));
}

function sideOf(members: Members, label: Label): 'request' | 'reply' | undefined {
  if (label.isReply) return 'reply';
  const hasRequestMembers = members.hasAny(requestNames);
  if (!members.hasAny(answerNames))
    return members.hasAny(progressNames) && !hasRequestMembers ? 'reply' : 'request';
  const hasPosition = members.hasAny(positionNames);
  if (!hasRequestMembers && !(hasPosition && label.asksForVote)) return 'reply';
  // One struct for all messages has the members of both sides, and only its type tells them apart.
  if (label.kind === undefined) return undefined;
  if (answerNames.some((name) => members.hasOwn(name) && members.get(name) === true)) return 'reply';
  return label.kind !== 'append' || label.endsWithCall ? 'request' : undefined;
}
