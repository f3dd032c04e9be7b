// The calls of a key-value store, and the forms of their results.
//
// A `version` identifies the current value of one key: a string is opaque, like an ETag, and a number must increase while the key exists.
// A `revision` is a position in the order of all writes to the store. A write that returns only a revision has it as its version.

import type { Call } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { isJsonObject } from '../../json.ts';
import { isInteger } from '../counter/amount.ts';
import { allowedCalls } from '../unsupported-input.ts';

export type Version = string | number;

export interface Entry {
  readonly key: string;
  readonly value: Json;
  readonly version?: Version;
}

/** A put, or without `value` a delete. */
export interface WatchEvent {
  readonly key: string;
  readonly revision: number;
  readonly value?: Json;
}

/** One message of a watch. It has exactly one of these members. */
export interface WatchResponse {
  readonly events?: readonly WatchEvent[];
  /** A watch that names no revision begins after this one. */
  readonly started?: number;
  /** All events up to this revision have been delivered. */
  readonly progress?: number;
  /** The watch has ended, because the revisions before this one are gone. */
  readonly compacted?: number;
}

/** The result of any call. Each call uses some of the members. */
export interface Reply {
  readonly value?: Json;
  readonly version?: Version;
  readonly revision?: number;
  /** Whether a delete found the key. */
  readonly deleted?: boolean;
  readonly entries?: readonly Entry[];
  /** The list is the state at one moment. A list with a revision always is. */
  readonly atomic?: boolean;
  readonly responses?: readonly WatchResponse[];
}

/** The error code of a `create` or an `update` whose condition did not hold. */
export const conditionFailed = 'cas-mismatch';

/** Whether the call changes one key. */
export function isKeyWrite(f: string): boolean {
  return f === 'put' || f === 'create' || f === 'update' || f === 'delete';
}

type Members = { readonly [name: string]: Json | undefined };

function membersOf(value: Json | undefined): Members {
  return isJsonObject(value) ? value : {};
}

const noReply: Reply = {};

/** Accepts the short forms too: the bare value of a get, the boolean of a delete, and the entries of a list. */
export function replyOf(f: string, answer: Json | undefined): Reply {
  if (answer === undefined || answer === null) return noReply;
  if (f === 'get') {
    if (!isJsonObject(answer)) return { value: answer };
    const { value } = answer;
    if (value === null) {
      const { value: _, ...tokens } = answer;
      return tokens;
    }
    return value !== undefined || hasOnlyTokens(answer) ? answer : { value: answer };
  }
  if (f === 'delete' && typeof answer === 'boolean') return { deleted: answer };
  if (f === 'list' && Array.isArray(answer)) return { entries: answer };
  return isJsonObject(answer) ? answer : noReply;
}

function hasOnlyTokens(answer: Members): boolean {
  for (const name in answer) if (name !== 'revision' && name !== 'version') return false;
  return true;
}

/** The value that a `put`, `create` or `update` stores. */
export function writtenValue({ f, value }: Call): Json | undefined {
  return f === 'update' ? membersOf(value)['value'] : f === 'delete' ? undefined : value;
}

export function expectedVersion({ value }: Call): Version {
  return membersOf(value)['ifVersion'] as Version;
}

/** The values that a `batch` stores, by key. The key of the call is the prefix of all of them. */
export function batchValues({ key = '', value }: Call): readonly (readonly [key: string, value: Json])[] {
  return Object.entries(isJsonObject(value) ? value : {}).map(([name, each]) => [key + name, each]);
}

/** The first revision that a `watch` asks for; undefined if it asks for the current one. */
export function watchStart({ value }: Call): number | undefined {
  const { from } = membersOf(value);
  return isInteger(from) ? from : undefined;
}

/** Clients may return one version as a number and as a string. */
export function sameVersion(a: Version, b: Version): boolean {
  return a === b || String(a) === String(b);
}

const isVersion = (value: Json | undefined): boolean => typeof value === 'string' || isInteger(value);

function hasTokens({ version, revision }: Members): boolean {
  return (version === undefined || isVersion(version)) && (revision === undefined || isInteger(revision));
}

function isListOf(value: Json | undefined, fits: (item: Members) => boolean): boolean {
  return Array.isArray(value) && (value as readonly Json[]).every((item) => fits(membersOf(item)));
}

function isEntry(entry: Members): boolean {
  return typeof entry['key'] === 'string' && entry['value'] !== undefined && hasTokens(entry);
}

function isResponse(response: Members): boolean {
  const { events, started, progress, compacted } = response;
  if (Object.keys(response).length !== 1) return false;
  if (events === undefined) return isInteger(started ?? progress ?? compacted);
  return isListOf(events, ({ key, revision }) => typeof key === 'string' && isInteger(revision));
}

function hasArguments({ f, value }: Call): boolean {
  if (f === 'update')
    return (
      writtenValue({ f, value: value ?? null }) !== undefined && isVersion(membersOf(value)['ifVersion'])
    );
  if (f === 'batch') return isJsonObject(value);
  return f === 'compact' ? isInteger(value) : value !== undefined && value !== null;
}

const tokens = '{version} or {revision}';
// `false` means that nothing was written, which a call that succeeded cannot say.
const written = { allowed: tokens, fits: (answer: Json) => answer !== false && hasTokens(membersOf(answer)) };
const watched = {
  allowed: '{responses}, each {events: [{key, revision, value}]}, {started}, {progress} or {compacted}',
  fits: (answer: Json) => answer === null || isListOf(membersOf(answer)['responses'], isResponse),
};

/** See {@link Model.refuses}. */
export const refusesKvCall = allowedCalls(
  'key-value store',
  {
    get: undefined,
    put: 'a value',
    create: 'a value',
    update: '{value, ifVersion}',
    delete: undefined,
    batch: 'values by key',
    list: undefined,
    watch: undefined,
    poll: undefined,
    compact: 'a revision',
  },
  hasArguments,
  {
    get: { allowed: `a value, or {value} with ${tokens}`, fits: (answer) => hasTokens(membersOf(answer)) },
    put: written,
    create: written,
    update: written,
    batch: written,
    delete: { allowed: 'a boolean, or {deleted, revision}', fits: (answer) => hasTokens(membersOf(answer)) },
    list: {
      allowed: '{entries: [{key, value, version}], revision}',
      fits: (answer) =>
        answer === null ||
        (hasTokens(membersOf(answer)) &&
          isListOf(Array.isArray(answer) ? answer : membersOf(answer)['entries'], isEntry)),
    },
    watch: watched,
    poll: watched,
  },
);
