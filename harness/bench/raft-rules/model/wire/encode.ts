// Writes a message as JSON, in the form that a spelling chooses.

import type { Json } from '../../../../../checkers/json.ts';
import type { Message, Packet } from '../raft/messages.ts';
import { type Disguise, disguisedName } from './damage.ts';
import { type Members, membersOf } from './members.ts';
import type { Spelling } from './spellings.ts';

type JsonObject = Record<string, Json>;

export interface Encoded {
  readonly json: JsonObject;
  /** The path of an HTTP request. */
  readonly label?: string;
}

const procedures = {
  vote: 'requestVote',
  append: 'appendEntries',
  heartbeat: 'heartbeat',
  snapshot: 'installSnapshot',
  delegation: 'assist',
};

const suffixes = {
  reply: { request: '', reply: 'Reply' },
  ok: { request: '', reply: 'Ok' },
  'request-response': { request: 'Request', reply: 'Response' },
  'args-result': { request: 'Args', reply: 'Result' },
};

export function encode(packet: Packet, spelling: Spelling, disguise?: Disguise): Encoded {
  const typeName = typeNameOf(packet.message, spelling);
  const type = typeName && inLetterCase(disguisedName(typeName, disguise), spelling);
  const ids = idsOf(packet, spelling);
  const body = encodeMembers(membersOf(packet, spelling), spelling, disguise);
  const beside = (header: Members, rest: JsonObject) => Object.assign(encodeMembers(header, spelling), rest);
  switch (spelling.envelope) {
    case 'none':
      return { json: beside({ type, ...ids }, body) };
    case 'body':
      return { json: { src: packet.from, dest: packet.to, body: beside({ type, ...ids }, body) } };
    case 'keyed-by-type':
      return { json: beside(ids, { [type ?? '']: body }) };
    case 'json-string':
      return { json: beside({ method: type, ...ids }, { payload: JSON.stringify(body) }) };
    case 'http-path':
      return { json: beside(ids, body), label: `/raft/${type}` };
  }
}

function typeNameOf(message: Message, { typeNames, preVoteMark }: Spelling): string | undefined {
  if (typeNames === 'none') return undefined;
  const request = 'request' in message ? message.request : message;
  const isNamedPreVote = request.type === 'vote' && request.isPreVote && preVoteMark === 'type';
  const procedure = isNamedPreVote ? 'preVote' : procedures[request.type];
  return procedure + suffixes[typeNames][request === message ? 'request' : 'reply'];
}

function idsOf({ from, call, message }: Packet, { pairing, decoyId }: Spelling): Members {
  if (pairing === 'id') return { id: call };
  if (pairing === 'in-reply-to') return 'request' in message ? { inReplyTo: call } : { msgId: call };
  return decoyId === 'none' ? {} : { id: decoyId === 'sender' ? from : 1 };
}

function encodeMembers(members: Members, spelling: Spelling, disguise?: Disguise): JsonObject {
  const json: JsonObject = {};
  for (const name in members) {
    const value = encodeValue(name, members[name], spelling, disguise);
    if (value !== undefined) json[inLetterCase(disguisedName(name, disguise), spelling)] = value;
  }
  return json;
}

function encodeValue(
  name: string,
  value: Json | undefined,
  spelling: Spelling,
  disguise?: Disguise,
): Json | undefined {
  const omitsZeros = spelling.zeros === 'omitted';
  if (Array.isArray(value)) {
    if (omitsZeros && value.length === 0) return undefined;
    return (value as readonly Members[]).map((entry) => encodeMembers(entry, spelling, disguise));
  }
  if (typeof value !== 'number') return omitsZeros && !value ? undefined : value;
  const isIndex = name.endsWith('Index') || name === 'leaderCommit';
  const number = isIndex ? value - 1 + spelling.firstIndex : value;
  if (omitsZeros && number === 0) return undefined;
  return spelling.quotesNumbers ? String(number) : number;
}

const casedNames = new Map<string, Record<Spelling['letterCase'], string>>();

function inLetterCase(name: string, { letterCase }: Spelling): string {
  let cased = casedNames.get(name);
  if (cased === undefined) {
    const pascal = name.charAt(0).toUpperCase() + name.slice(1);
    cased = { camel: name, pascal, snake: name.replaceAll(/[A-Z]/g, '_$&').toLowerCase() };
    casedNames.set(name, cased);
  }
  return cased[letterCase];
}
