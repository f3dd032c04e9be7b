// Reads the result of a call.

import type { Call } from '../../../history/operation.ts';
import { isJsonObject, type Json, sameValue } from '../../../json.ts';
import { readableJson } from '../../../readable-json.ts';
import { wrongAnswer } from '../../unsupported-input.ts';
import type { Reply } from '../kv-calls.ts';
import { flag, ownRevision, revision, tokens, versionOf } from './member-values.ts';
import { FormError, type Members, type OnUnchecked, type Role, roleOf, Shape } from './members.ts';
import { readPoll } from './read-poll.ts';
import { hasCondition, readRequest } from './read-request.ts';

const shapes = {
  got: new Shape('key', 'value', ...tokens),
  written: new Shape('succeeded', ...tokens),
  removed: new Shape('succeeded', 'deleted', 'modRevision', 'revision'),
  listed: new Shape('entries', 'revision', 'modRevision', 'atomic', 'more', 'token'),
};

const nothing = {};
const ignore: OnUnchecked = () => {};

/** Accepts the short forms too: the bare value of a get, the boolean of a write, and the entries of a list. Throws a FormError. */
export function readReply(call: Call, answer: Json | undefined, onUnchecked: OnUnchecked = ignore): Reply {
  const { f } = call;
  if (answer === undefined || answer === null) return nothing;
  if (f === 'compact') return readCompaction(call, answer, onUnchecked);
  if (f === 'get') return readGet(call, answer, onUnchecked);
  if (f === 'list') return readList(answer, onUnchecked);
  if (f === 'watch' || f === 'poll') return readPoll(f, answer, onUnchecked);
  // Many recorders repeat the argument in the completion.
  return isEcho(answer, call.value) ? nothing : readWrite(call, answer, onUnchecked);
}

/** Like `readReply`, but empty for a result in an unknown form. */
export function replyOf(f: string, answer: Json | undefined, argument?: Json): Reply {
  try {
    return readReply(argument === undefined ? { f } : { f, value: argument }, answer);
  } catch (error) {
    if (error instanceof FormError) return nothing;
    throw error;
  }
}

/** See {@link Model.refuses}. */
export function refusesKvCall(call: Call, answer?: Json, onUnchecked?: OnUnchecked): string | undefined {
  try {
    readRequest(call, onUnchecked);
    readReply(call, answer, onUnchecked);
    return undefined;
  } catch (error) {
    if (error instanceof FormError) return error.message;
    throw error;
  }
}

function readCompaction({ value }: Call, answer: Json, onUnchecked: OnUnchecked): Reply {
  const names = isJsonObject(answer) ? Object.keys(answer) : sameValue(answer, value) ? [] : ['value'];
  for (const name of names) onUnchecked(`${name} of a compact`, 'metadata');
  return nothing;
}

/** Compares the names of the members first, which is much cheaper than comparing two objects. */
export function isEcho(answer: Json, argument: Json | undefined): boolean {
  if (isJsonObject(answer) && isJsonObject(argument))
    for (const name in answer) if (answer[name] !== undefined && argument[name] === undefined) return false;
  return sameValue(answer, argument);
}

function readGet({ key }: Call, answer: Json, onUnchecked: OnUnchecked): Reply {
  if (!isJsonObject(answer) || !isEnvelope(answer)) return { value: answer };
  const members = shapes.got.read(answer, onUnchecked);
  if (members.key !== undefined && members.key !== key) onUnchecked('key', 'unknown');
  return {
    value: members.value,
    version: versionOf(members, onUnchecked),
    modRevision: revision(members.modRevision, 'mod_revision'),
    revision: revision(members.revision, 'revision'),
  };
}

/** Whether the result of a get wraps the value, as opposed to being it. */
export function isEnvelope(answer: { readonly [name: string]: Json }): boolean {
  if (answer['value'] !== undefined) return true;
  const roles = Object.keys(answer).map(roleOf);
  const isToken = (role: Role | undefined): boolean =>
    role === 'nested' || tokens.some((token) => token === role);
  return roles.every(isToken) || (roles.some(isToken) && roles.every((role) => role !== undefined));
}

function readWrite({ f, value }: Call, answer: Json, onUnchecked: OnUnchecked): Reply {
  const isDelete = f === 'delete';
  const isConditional = f === 'create' || f === 'update' || (isDelete && hasCondition(value));
  let members: Members = nothing;
  if (isJsonObject(answer)) members = shapes[isDelete ? 'removed' : 'written'].read(answer, onUnchecked);
  else if (isDelete && answer !== 'OK') members = { deleted: answer };
  else if (typeof answer === 'boolean') members = { succeeded: answer };
  else if (answer !== 'OK') onUnchecked(readableJson(answer), 'value');
  const deleted = flag(members.deleted, 'deleted');
  const isRejected = flag(members.succeeded, 'succeeded') === false || (isConditional && deleted === false);
  if (isRejected && !isConditional)
    throw new FormError(wrongAnswer(f, '{version} or {revision} if it succeeded', answer));
  // A rejection may return the key's current version, but not as a rule.
  if (isRejected && (members.version ?? members.etag ?? members.modRevision) !== undefined)
    onUnchecked('version of a rejected write', 'metadata');
  const modRevision = isRejected ? undefined : revision(members.modRevision, 'mod_revision');
  const at = isRejected ? revision(members.revision, 'revision') : ownRevision(members, onUnchecked);
  return {
    version: isRejected ? undefined : versionOf(members, onUnchecked),
    modRevision,
    // A client in Go returns 0 if nothing was written.
    revision: at === 0 && (isRejected || deleted === false) ? undefined : at,
    deleted,
    isRejected,
  };
}

function readList(answer: Json, onUnchecked: OnUnchecked): Reply {
  const members = isJsonObject(answer) ? shapes.listed.read(answer, onUnchecked) : { entries: answer };
  const at = revision(members.revision ?? members.modRevision, 'revision');
  if (at !== (revision(members.modRevision, 'revision') ?? at))
    onUnchecked('mod_revision of a list', 'metadata');
  // Protocol buffers omit an empty list.
  const { entries = at === undefined ? undefined : [], token } = members;
  const refuse = (): never => {
    throw new FormError(wrongAnswer('list', '{entries: [{key, value, version}], revision}', answer));
  };
  if (!Array.isArray(entries)) return refuse();
  return {
    entries: (entries as readonly Json[]).map((entry) => {
      const each = isJsonObject(entry) ? shapes.got.read(entry, onUnchecked) : { key: entry };
      if (typeof each.key !== 'string') return refuse();
      const modRevision = ownRevision(each, onUnchecked);
      return { key: each.key, value: each.value, version: versionOf(each, onUnchecked), modRevision };
    }),
    revision: at,
    atomic: flag(members.atomic, 'atomic'),
    more: flag(members.more, 'more') ?? (token === undefined ? undefined : Boolean(token)),
    token: token || undefined,
  };
}
