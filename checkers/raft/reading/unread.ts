// What is kept of JSON that was not understood: enough to say what it may have been, and to show a user how to map it.

import { isJsonObject, type Json } from '../../json.ts';
import type { OtherMessage, RaftMessage } from '../events.ts';
import { readLabel } from './labels.ts';
import { idNames, Members, normalizedName, opaqueNames, typeNames } from './members.ts';

/** `original` is what the node sent, if `value` is the result of an adapter's mapping. */
export function unreadMessage(value: Json, original = value): OtherMessage {
  const members = new Members('').with(isJsonObject(value) ? value : {});
  if (isTrivial(value, members)) return trivialMessage();
  const [term, id] = [members.number('term'), members.firstScalar(idNames)];
  return {
    type: 'other',
    ...(mayHoldEntries(value) && { mayHoldEntries: true }),
    ...(term !== undefined && { term }),
    // Any other ID may be the store's data.
    ...(id !== undefined && (term !== undefined || /^\d{1,9}$/.test(id)) && { id }),
    outline: outlineOf(original),
  };
}

export function trivialMessage(): OtherMessage {
  return { type: 'other', isUnrelated: true, isTrivial: true };
}

const otherNameForLog = /"(?!last_?log_?(?:index|term)")\w*(?:last|log)\w*":/i;

/** The rules use what was read of such a message, but it does not count as understood. */
export function isPartlyRead(message: RaftMessage): boolean {
  if (message.type === 'vote')
    return message.last === undefined && otherNameForLog.test(message.outline ?? '');
  return message.type === 'append' && message.hasUnreadEntries === true;
}

/** It has a type that is not Raft's, and only short words, so it has no room for a term or an outcome. */
function isTrivial(value: Json, members: Members): boolean {
  const { kind, isNeutral, isReply } = readLabel(members.label);
  if (!isJsonObject(value) || kind !== undefined || isNeutral || isReply) return false;
  return Object.entries(value).every(
    ([name, member]) =>
      name === 'time' || (typeof member === 'string' && /^[a-z_-]{1,20}\d{0,2}$/i.test(member)),
  );
}

/** Entries would be in a list of objects or in a long text. Beside a term, any list or a single command may be some. */
function mayHoldEntries(value: Json): boolean {
  const text = JSON.stringify(value);
  if (/\[[[{]|"[^"]{64}/.test(text)) return true;
  return /term\\?"/i.test(text) && /\[[^\]]|(?:entry|command|cmd)\\?":[{"\\]/i.test(text);
}

const envelopeNames = ['body', 'message', 'msg', 'params', 'args', 'request', 'response'];
const termName = /term$|^epoch$/i;
const maxDepth = 3;
const maxMembers = 20;
/** The names of members and types have no digits, unlike most keys and tokens. */
export const identifier = /^[a-z_$./-]{1,40}$/i;

/** JSON with the same member names. Only the values that name a type are kept, and the others become 0, '' or false. */
export function outlineOf(value: Json): string {
  return JSON.stringify(emptied(value, maxDepth));
}

function emptied(value: Json | undefined, depth: number): Json {
  if (Array.isArray(value))
    return depth === 0 ? [] : (value as readonly Json[]).slice(0, 1).map((item) => emptied(item, depth - 1));
  if (!isJsonObject(value)) return emptyScalars[typeof value] ?? null;
  const names = depth === 0 ? [] : Object.keys(value).filter((name) => identifier.test(name));
  const hasTerm = names.some((name) => termName.test(name));
  const members = names.slice(0, maxMembers).map((name): [string, Json] => {
    const [normalized, member] = [normalizedName(name), value[name]];
    if (typeNames.includes(normalized) && isTypeValue(member)) return [name, member];
    const isEnvelope =
      envelopeNames.includes(normalized) ||
      ((!hasTerm || namesCall(name)) && !opaqueNames.has(normalized) && mayBeMessage(member, depth - 1));
    return [name, emptied(member, isEnvelope ? depth - 1 : 0)];
  });
  return Object.fromEntries(members);
}

/** The keys of any other object may be the store's data. */
function mayBeMessage(value: Json | undefined, depth: number): boolean {
  if (typeof value !== 'object' || value === null || depth === 0) return false;
  const members = Object.entries(value).slice(0, maxMembers);
  return members.some(([name, member]) => {
    if (termName.test(name) || normalizedName(name) === 'type') return true;
    const isEnvelope =
      Array.isArray(value) || envelopeNames.includes(normalizedName(name)) || namesCall(name);
    return isEnvelope && mayBeMessage(member, depth - 1);
  });
}

function namesCall(name: string): boolean {
  return readLabel(normalizedName(name)).kind !== undefined;
}

const emptyScalars: Readonly<Record<string, Json>> = { number: 0, string: '', boolean: false };

function isTypeValue(value: Json | undefined): value is string | number {
  return typeof value === 'string' ? identifier.test(value) : typeof value === 'number' && value < 100;
}
