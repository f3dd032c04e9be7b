// The calls of a key-value store, and the forms of their arguments and results.
//
// A `version` identifies the current value of one key: a string is opaque, like an ETag, and a number must increase while the key exists.
// A `revision` is a position in the order of all writes to the store.

import type { Call } from '../../history/operation.ts';
import { isJsonObject, type Json, sameValue } from '../../json.ts';
import { readableJson } from '../../readable-json.ts';
import { wrongAnswer } from '../unsupported-input.ts';
import { FormError, type Members, type OnUnchecked, type Role, roleOf, Shape } from './reading/members.ts';
import type { Change, Version } from './specification/kv-history.ts';

/** An integer, or its digits if a double cannot hold it. */
export type Revision = number | string;

export interface ListedKey {
  readonly key: string;
  readonly value: Json | undefined;
  readonly version: Version | undefined;
  readonly modRevision: Revision | undefined;
}

export interface ReceivedEvent {
  readonly key: string;
  readonly revision: Revision;
  readonly isDelete: boolean;
  readonly value: Json | undefined;
  readonly version: Version | undefined;
}

/** One message of a watch. */
export interface WatchResponse {
  /** A watch that names no revision begins after this one. */
  readonly started?: Revision | undefined;
  readonly events?: readonly ReceivedEvent[] | undefined;
  /** All events up to this revision have been delivered. */
  readonly progress?: Revision | undefined;
  /** The watch has ended, because the revisions before this one are gone. */
  readonly compacted?: Revision | undefined;
}

/** The result of any call. Each call uses some of the members. */
export interface Reply {
  readonly value?: Json | undefined;
  readonly version?: Version | undefined;
  readonly modRevision?: Revision | undefined;
  readonly revision?: Revision | undefined;
  /** Whether a delete found the key. */
  readonly deleted?: boolean | undefined;
  /** The condition of a write did not hold. */
  readonly isRejected?: boolean | undefined;
  readonly entries?: readonly ListedKey[] | undefined;
  /** The list is the state at one moment. A list with a revision always is. */
  readonly atomic?: boolean | undefined;
  /** Whether the list has another page. */
  readonly more?: boolean | undefined;
  /** Requests the next page. */
  readonly token?: Json | undefined;
  readonly responses?: readonly WatchResponse[] | undefined;
}

/** The argument of any call. */
export interface Request {
  readonly value?: Json | undefined;
  readonly ifVersion?: Version | undefined;
  readonly ifRevision?: Revision | undefined;
  readonly limit?: number | undefined;
  readonly after?: string | undefined;
  /** From the earlier page that the list continues. */
  readonly token?: Json | undefined;
  /** The revision at which a list reads, or at which a watch starts. */
  readonly revision?: Revision | undefined;
  /** Names a watch. */
  readonly id?: Json | undefined;
}

export const kvFunctions: readonly string[] = [
  'get',
  'put',
  'create',
  'update',
  'delete',
  'batch',
  'list',
  'watch',
  'poll',
  'compact',
];

/** The error code of a write whose condition did not hold. */
export const conditionFailed = 'cas-mismatch';

/** Whether the call changes one key. */
export function isKeyWrite(f: string): boolean {
  return f === 'put' || f === 'create' || f === 'update' || f === 'delete';
}

const tokens = ['version', 'etag', 'modRevision', 'revision'] as const;
const shapes = {
  update: new Shape('value', 'ifVersion', 'ifRevision'),
  delete: new Shape('ifVersion', 'ifRevision'),
  list: new Shape('limit', 'after', 'token', 'revision'),
  watch: new Shape('id', 'from', 'progress'),
  poll: new Shape('id'),
  none: new Shape(),
  got: new Shape('key', 'value', ...tokens),
  written: new Shape('succeeded', ...tokens),
  removed: new Shape('succeeded', 'deleted', 'modRevision', 'revision'),
  listed: new Shape('entries', 'revision', 'modRevision', 'atomic', 'more', 'token'),
  polled: new Shape('responses'),
  response: new Shape('events', 'started', 'progress', 'compacted'),
  event: new Shape('key', 'value', 'type', ...tokens),
};

const nothing = {};
const ignore: OnUnchecked = () => {};

function membersOf(argument: Json | undefined, shape: Shape, onUnchecked: OnUnchecked): Members {
  if (isJsonObject(argument)) return shape.read(argument, onUnchecked);
  if (argument !== undefined) onUnchecked(readableJson(argument), 'value');
  return nothing;
}

function need(f: string, isGiven: boolean, what: string): void {
  if (!isGiven) throw new FormError(`${f === 'update' ? 'an' : 'a'} ${f} needs ${what}`);
}

/** Throws a FormError. */
export function readRequest({ f, value }: Call, onUnchecked: OnUnchecked = ignore): Request {
  const argument = value ?? undefined;
  switch (f) {
    case 'put':
    case 'create':
      need(f, argument !== undefined, 'a value');
      return { value: argument };
    case 'update':
    case 'delete': {
      const { value: written, ifVersion, ifRevision } = membersOf(argument, shapes[f], onUnchecked);
      need(
        f,
        f === 'delete' || (written !== undefined && (ifVersion ?? ifRevision) !== undefined),
        '{value, ifVersion}',
      );
      return {
        value: written,
        ifVersion: version(ifVersion, 'ifVersion'),
        ifRevision: revision(ifRevision, 'ifRevision'),
      };
    }
    case 'batch': {
      const values = isJsonObject(argument) ? Object.values(argument) : [];
      need(f, values.length > 0, 'an object with a value for each key');
      if (values.includes(null)) throw new FormError('a batch cannot delete a key or write null');
      return { value: argument };
    }
    case 'get':
      membersOf(argument, shapes.none, onUnchecked);
      return nothing;
    case 'list': {
      const { limit, after, token, revision: at } = membersOf(argument, shapes.list, onUnchecked);
      need(f, after === undefined || typeof after === 'string', 'a key in after');
      return {
        limit: Number(revision(limit, 'limit') ?? 0) || undefined,
        after: after as string | undefined,
        token: token || undefined,
        revision: revision(at, 'revision') || undefined,
      };
    }
    case 'watch': {
      const { id, from } = membersOf(argument, shapes.watch, onUnchecked);
      // In etcd, revision 0 asks for the current one.
      return { id, revision: revision(from, 'from') || undefined };
    }
    case 'poll':
      return { id: isJsonObject(argument) ? membersOf(argument, shapes.poll, onUnchecked).id : argument };
    case 'compact':
      need(f, isRevision(argument), 'a revision');
      return nothing;
    default:
      throw new FormError(`a key-value store supports only ${kvFunctions.join(', ')}`);
  }
}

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

/** Whether the argument of a delete names a version. */
export function hasCondition(value: Json | undefined): boolean {
  const isCondition = ([name, member]: [string, Json]): boolean =>
    member !== null && roleOf(name)?.startsWith('if') === true;
  return isJsonObject(value) && Object.entries(value).some(isCondition);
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

const eventTypes: ReadonlyMap<string, 'put' | 'delete' | 'bookmark'> = new Map([
  ...['put', 'added', 'modified', 'create', 'update', 'set'].map((name) => [name, 'put'] as const),
  ...['delete', 'deleted', 'del', 'purge'].map((name) => [name, 'delete'] as const),
  ['bookmark', 'bookmark'],
]);

function readPoll(f: string, answer: Json, onUnchecked: OnUnchecked): Reply {
  const refuse = (): never => {
    const allowed =
      '{responses}, each {events: [{key, revision, value}]}, {started}, {progress} or {compacted}';
    throw new FormError(wrongAnswer(f, allowed, answer));
  };
  const objects = (list: Json | undefined) =>
    Array.isArray(list) && list.every(isJsonObject) ? (list as readonly Record<string, Json>[]) : refuse();
  const responses: WatchResponse[] = [];
  const polled = isJsonObject(answer) ? shapes.polled.read(answer, onUnchecked) : refuse();
  for (const response of objects(polled.responses)) {
    const all = shapes.response.read(response, onUnchecked);
    const received = all.events;
    if ((received ?? all.started ?? all.progress ?? all.compacted) === undefined) refuse();
    // Recorders with one struct for all responses write 0 in the members that do not apply.
    const isAlone = Object.keys(all).length === 1;
    const unlessZero = (member: Json | undefined) => (member === 0 || member === '0' ? undefined : member);
    const [started, progress] = [all.started, all.progress].map((each) =>
      isAlone ? each : unlessZero(each),
    );
    const compacted = unlessZero(all.compacted);
    if (started !== undefined) responses.push({ started: revision(started, 'started') });
    let events: ReceivedEvent[] | undefined;
    for (const event of objects(received ?? [])) {
      const members = shapes.event.read(event, onUnchecked);
      const { key, value } = members;
      const at = ownRevision(members, onUnchecked) ?? refuse();
      const type = eventType(members);
      if (type === 'bookmark') {
        responses.push({ progress: at });
        events = undefined;
        continue;
      }
      if (events === undefined) responses.push({ events: (events = []) });
      const isDelete = type === 'delete';
      if (isDelete && (value || members.version || members.etag))
        onUnchecked('last state of a deleted key', 'metadata');
      events.push({
        key: typeof key === 'string' ? key : refuse(),
        revision: at,
        isDelete,
        value: isDelete ? undefined : value,
        version: isDelete ? undefined : versionOf(members, onUnchecked),
      });
    }
    if (progress !== undefined) responses.push({ progress: revision(progress, 'progress') });
    if (compacted !== undefined) responses.push({ compacted: revision(compacted, 'compacted') });
  }
  return { responses };
}

function eventType({ type, value }: Members): 'put' | 'delete' | 'bookmark' {
  if (type === undefined) return value === undefined ? 'delete' : 'put';
  const known = typeof type === 'string' ? eventTypes.get(type.toLowerCase()) : undefined;
  if (known !== undefined) return known;
  throw wrongMember('type', 'PUT, DELETE, ADDED, MODIFIED, DELETED or BOOKMARK', type);
}

/** The revision of a write, an entry or an event. Beside `mod_revision`, `revision` is the store's. */
function ownRevision(members: Members, onUnchecked: OnUnchecked): Revision | undefined {
  const own = revision(members.modRevision, 'mod_revision');
  const other = revision(members.revision, 'revision');
  if (own !== undefined && own !== (other ?? own)) onUnchecked('revision beside mod_revision', 'metadata');
  return own ?? other;
}

function versionOf(members: Members, onUnchecked: OnUnchecked): Version | undefined {
  const { version: own, etag } = members;
  if (own !== undefined && etag !== undefined && own !== etag) onUnchecked('etag beside version', 'unknown');
  return own === undefined && typeof etag === 'number' ? String(etag) : version(own ?? etag, 'version');
}

function version(member: Json | undefined, name: string): Version | undefined {
  if (member === undefined || typeof member === 'string' || Number.isSafeInteger(member))
    return member as Version | undefined;
  throw wrongMember(name, 'a string or an integer', member);
}

export function isRevision(member: Json | undefined): member is Revision {
  return typeof member === 'string' ? /^\d{1,40}$/.test(member) : Number.isSafeInteger(member);
}

function revision(member: Json | undefined, name: string): Revision | undefined {
  if (member === undefined) return undefined;
  if (!isRevision(member)) throw wrongMember(name, 'an integer', member);
  return typeof member === 'string' && member.length <= 15 ? Number(member) : member;
}

/** Some stores return a count, such as the number of deleted keys. */
function flag(member: Json | undefined, name: string): boolean | undefined {
  if (member === undefined || typeof member === 'boolean') return member;
  if (member === 0 || member === 1 || member === '0' || member === '1') return Number(member) === 1;
  throw wrongMember(name, 'true, false, 0 or 1', member);
}

function wrongMember(name: string, allowed: string, member: Json): FormError {
  return new FormError(`its ${name} must be ${allowed}, not ${JSON.stringify(member).slice(0, 100)}`);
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

/** Like `readReply`, but empty for a result in an unknown form. */
export function replyOf(f: string, answer: Json | undefined, argument?: Json): Reply {
  try {
    return readReply(argument === undefined ? { f } : { f, value: argument }, answer);
  } catch (error) {
    if (error instanceof FormError) return nothing;
    throw error;
  }
}

/** What a call writes if it takes effect. */
export function changesOf({ f, key = '' }: Call, { value }: Request): Change[] {
  if (f !== 'batch') return isKeyWrite(f) ? [{ key, value }] : [];
  return Object.entries(value as Record<string, Json>).map(([name, each]) => ({
    key: key + name,
    value: each,
  }));
}

/** The value that a `put`, `create` or `update` stores. */
export function writtenValue(call: Call): Json | undefined {
  return readRequest(call).value;
}

export function expectedVersion(call: Call): Version {
  const { ifVersion, ifRevision } = readRequest(call);
  return (ifVersion ?? ifRevision) as Version;
}
