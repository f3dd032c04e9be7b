// The members of a JSON object and of the envelopes around it, by names without letter case and separators.

import { type Json, maxNesting } from '../../json.ts';

export type JsonObject = { readonly [member: string]: Json };

/** Their values name a message's type. */
export const typeNames = [
  'type',
  'kind',
  'method',
  'rpc',
  'action',
  'event',
  'op',
  'f',
  't',
  'msgtype',
  'messagetype',
  'rpctype',
];
/** These names of envelopes say nothing about the type. */
const plainEnvelopes = new Set([
  'body',
  'payload',
  'data',
  'message',
  'msg',
  'messages',
  'params',
  'args',
  'content',
]);
/** Their values are the store's data, or describe something else than the message. */
export const opaqueNames = new Set([
  'entries',
  'entry',
  'snapshot',
  'state',
  'command',
  'value',
  'log',
  'lastlog',
  'request',
]);
export const idNames = [
  'inreplyto',
  'replyto',
  'correlationid',
  'requestid',
  'reqid',
  'rpcid',
  'msgid',
  'messageid',
  'id',
];
export const groupNames = [
  'group',
  'groupid',
  'raftgroup',
  'raftgroupid',
  'shard',
  'shardid',
  'rangeid',
  'regionid',
  'partitionid',
];
export const preVoteNames = ['prevote', 'isprevote', 'pre', 'ispre'];
/** They hold neither a position nor an outcome. */
const plainNames = new Set([
  ...idNames,
  ...groupNames,
  'term',
  'entries',
  'commit',
  'commitindex',
  'leadercommit',
  ...preVoteNames,
  'leaderid',
  'candidateid',
  'from',
  'to',
  'time',
]);

const normalizedNames = new Map<string, string>();
const maxRememberedNames = 1_000;

export function normalizedName(name: string): string {
  let normalized = normalizedNames.get(name);
  if (normalized === undefined) {
    normalized = name.toLowerCase().replaceAll(/[^a-z]/g, '');
    if (normalizedNames.size < maxRememberedNames) normalizedNames.set(name, normalized);
  }
  return normalized;
}

const noMembers: ReadonlyMap<string, Json> = new Map();

export class Members {
  /** All text that may name the message's type, normalized and joined. */
  readonly label: string;
  readonly #own: ReadonlyMap<string, Json>;
  readonly #outer: Members | undefined;

  constructor(label: string, own: ReadonlyMap<string, Json> = noMembers, outer?: Members) {
    this.label = (outer?.label ?? '') + (label === '' ? '' : normalizedName(label));
    this.#own = own;
    this.#outer = outer !== undefined && outer.#own.size === 0 ? outer.#outer : outer;
  }

  /** The members of an object inside this one. */
  with(object: JsonObject): Members {
    const own = new Map<string, Json>();
    for (const name in object) own.set(normalizedName(name), object[name] as Json);
    let label = '';
    for (const name of typeNames) {
      const type = own.get(name);
      if (typeof type === 'string') label += type;
    }
    return new Members(label, own, this);
  }

  /** The name of a member may be the type of the message in it, as in `{"RequestVote": {…}}`. */
  within(name: string): Members {
    return plainEnvelopes.has(normalizedName(name)) ? this : new Members(name, noMembers, this);
  }

  withoutEnvelopes(): Members {
    return this.#outer === undefined ? this : new Members(this.label, this.#own);
  }

  hasOwn(name: string): boolean {
    return this.#own.has(name);
  }

  has(name: string): boolean {
    return this.get(name) !== undefined;
  }

  hasAny(names: readonly string[]): boolean {
    return names.some((name) => this.has(name));
  }

  someOwn(test: (name: string, value: Json) => boolean): boolean {
    for (const [name, value] of this.#own) if (test(name, value)) return true;
    return false;
  }

  /** Also tests the members of the envelopes. */
  some(test: (name: string, value: Json) => boolean): boolean {
    return this.someOwn(test) || this.#outer?.some(test) === true;
  }

  /** Whether the innermost object has no other members. */
  hasOnly(names: readonly string[]): boolean {
    return [...this.#own.keys()].every((name) => names.includes(name));
  }

  /** Whether the innermost object may have a position or an outcome under a name of its own. */
  hasUnknownMembers(known: readonly string[] = []): boolean {
    for (const [name, value] of this.#own) {
      const isText = typeof value === 'string' && integerOf(value) === undefined;
      if (value && !isText && !plainNames.has(name) && !known.includes(name)) return true;
    }
    return false;
  }

  /** Whether the innermost object says yes to something under a name of its own. */
  hasUnknownFlag(): boolean {
    return [...this.#own].some(([name, value]) => value === true && !plainNames.has(name));
  }

  get(name: string): Json | undefined {
    const value = this.#own.get(name);
    return value === undefined ? this.#outer?.get(name) : value;
  }

  /** Also from a string, as protobuf's JSON writes 64-bit integers. */
  number(name: string): number | undefined {
    return integerOf(this.get(name));
  }

  boolean(name: string): boolean | undefined {
    const value = this.get(name);
    return typeof value === 'boolean' ? value : undefined;
  }

  firstScalar(names: readonly string[]): string | undefined {
    for (const name of names) {
      const value = this.get(name);
      if (typeof value === 'string' || typeof value === 'number') return String(value);
    }
    return undefined;
  }

  /** Whether a member of the innermost object is a list with something in it. */
  hasItems(): boolean {
    return [...this.#own.values()].some((value) => Array.isArray(value) && value.length > 0);
  }
}

export function integerOf(value: Json | undefined): number | undefined {
  const number = typeof value === 'string' && /^-?\d{1,15}$/.test(value) ? Number(value) : value;
  return typeof number === 'number' && Number.isSafeInteger(number) ? number : undefined;
}

/** Whether it has nothing but zero values, as a field does that its sender has not set. */
export function isBlank(value: Json | undefined): boolean {
  return isBlankWithin(value, maxNesting);
}

function isBlankWithin(value: Json | undefined, depth: number): boolean {
  if (!value) return true;
  return (
    typeof value === 'object' &&
    depth > 0 &&
    Object.values(value).every((each) => isBlankWithin(each, depth - 1))
  );
}
