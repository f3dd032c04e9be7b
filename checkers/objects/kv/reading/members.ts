// The members of arguments, results and events, under the names that common stores and client libraries give them.

import { isJsonObject, type Json } from '../../../json.ts';

/** By role: its names in lowercase, without `_` and `-`. */
const names = {
  key: ['key'],
  value: ['value'],
  version: ['version'],
  etag: ['etag'],
  modRevision: ['modrevision', 'modifyindex', 'resourceversion'],
  revision: ['revision', 'rev'],
  deleted: ['deleted'],
  succeeded: ['succeeded', 'success', 'ok'],
  entries: ['entries', 'kvs', 'items'],
  atomic: ['atomic'],
  more: ['more', 'hasmore', 'truncated', 'istruncated'],
  token: [
    'continue',
    'next',
    'cursor',
    'continuationtoken',
    'nextcontinuationtoken',
    'pagetoken',
    'nextpagetoken',
  ],
  limit: ['limit', 'maxkeys'],
  after: ['after', 'startafter'],
  ifVersion: ['ifversion', 'ifmatch', 'ifetag'],
  ifRevision: ['ifrevision', 'ifmodrevision'],
  id: ['id'],
  from: ['from', 'startrevision'],
  responses: ['responses'],
  events: ['events'],
  started: ['started'],
  progress: ['progress'],
  compacted: ['compacted', 'compactrevision'],
  type: ['type'],
  /** An object whose members belong to the one around it. */
  nested: ['header', 'kv'],
  /** Describes the server or the stored object, and makes no claim that the specification covers. */
  metadata: [
    'clusterid',
    'memberid',
    'raftterm',
    'createrevision',
    'createindex',
    'lease',
    'count',
    'size',
    'lastmodified',
  ],
} as const;

export type Role = keyof typeof names;

export type Members = { [role in Role]?: Json | undefined };

/**
 * Called for what is not checked. `metadata` cannot change what a call means, but an `unknown` member may. `value`: `name` is the text of
 * a whole argument or result.
 */
export type OnUnchecked = (name: string, kind: 'metadata' | 'unknown' | 'value') => void;

/** An argument or a result in a form that the checker does not know. The message fits after "but". */
export class FormError extends Error {
  override name = 'FormError';
}

const rolesByPlainName = new Map<string, Role>(
  Object.entries(names).flatMap(([role, all]) => all.map((name) => [name, role as Role] as const)),
);
const rolesByName = new Map<string, Role>();

export function roleOf(name: string): Role | undefined {
  let role = rolesByName.get(name);
  if (role !== undefined) return role;
  role = rolesByPlainName.get(name.toLowerCase().replaceAll(/[_-]/g, ''));
  if (role !== undefined) rolesByName.set(name, role);
  return role;
}

/** Whether a member of this name only says where, when or how fast a request was served. */
function describesRequest(name: string): boolean {
  return /^(?:x?(?:request|req|trace|span|correlation)id|(?:node|server|host|leader|client|replica)(?:id|name)?|servedby|endpoint|region|zone|term|(?:latency|duration|elapsed|took)(?:[mun]?s)?|attempts?|retries|content(?:type|length)|(?:created|updated)at)$/.test(
    name.toLowerCase().replaceAll(/[_-]/g, ''),
  );
}

/** The members that an object may have. */
export class Shape {
  readonly #roles: ReadonlySet<Role | undefined>;
  /** The names that need no translation. */
  readonly #plain: ReadonlySet<string>;

  constructor(...roles: readonly Role[]) {
    this.#roles = new Set(roles);
    this.#plain = new Set(roles.filter((role) => role !== 'token'));
  }

  /** The members by role, without those that are null. Throws a FormError if two names of one role disagree. */
  read(object: { readonly [name: string]: Json | undefined }, onUnchecked: OnUnchecked): Members {
    for (const name in object) {
      if (!this.#plain.has(name) || object[name] === null) return this.#translate(object, {}, onUnchecked);
    }
    return object;
  }

  #translate(
    object: { readonly [name: string]: Json | undefined },
    members: Members,
    onUnchecked: OnUnchecked,
  ): Members {
    for (const [name, member] of Object.entries(object)) {
      const role = roleOf(name);
      if (member === null && !this.#roles.has(role)) onUnchecked(name, 'metadata');
      if (member === null || member === undefined) continue;
      if (role === 'nested' && isJsonObject(member)) this.#translate(member, members, onUnchecked);
      else if (role === undefined || !this.#roles.has(role))
        onUnchecked(name, role === 'metadata' || describesRequest(name) ? 'metadata' : 'unknown');
      else if (members[role] === undefined || JSON.stringify(members[role]) === JSON.stringify(member))
        members[role] = member;
      else throw new FormError(`its member ${name} contradicts another member with the same meaning`);
    }
    return members;
  }
}
