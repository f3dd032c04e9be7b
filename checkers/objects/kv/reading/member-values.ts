// Reads the versions, revisions and flags in arguments and results. Each function throws a FormError for a value in another form.

import type { Json } from '../../../json.ts';
import type { Revision } from '../kv-calls.ts';
import type { Version } from '../specification/kv-history.ts';
import { FormError, type Members, type OnUnchecked } from './members.ts';

/** The members that identify a write. */
export const tokens = ['version', 'etag', 'modRevision', 'revision'] as const;

/** The revision of a write, an entry or an event. Beside `mod_revision`, `revision` is the store's. */
export function ownRevision(members: Members, onUnchecked: OnUnchecked): Revision | undefined {
  const own = revision(members.modRevision, 'mod_revision');
  const other = revision(members.revision, 'revision');
  if (own !== undefined && own !== (other ?? own)) onUnchecked('revision beside mod_revision', 'metadata');
  return own ?? other;
}

export function versionOf(members: Members, onUnchecked: OnUnchecked): Version | undefined {
  const { version: own, etag } = members;
  if (own !== undefined && etag !== undefined && own !== etag) onUnchecked('etag beside version', 'unknown');
  return own === undefined && typeof etag === 'number' ? String(etag) : version(own ?? etag, 'version');
}

export function version(member: Json | undefined, name: string): Version | undefined {
  if (member === undefined || typeof member === 'string' || Number.isSafeInteger(member))
    return member as Version | undefined;
  throw wrongMember(name, 'a string or an integer', member);
}

export function isRevision(member: Json | undefined): member is Revision {
  return typeof member === 'string' ? /^\d{1,40}$/.test(member) : Number.isSafeInteger(member);
}

export function revision(member: Json | undefined, name: string): Revision | undefined {
  if (member === undefined) return undefined;
  if (!isRevision(member)) throw wrongMember(name, 'an integer', member);
  return typeof member === 'string' && member.length <= 15 ? Number(member) : member;
}

/** Some stores return a count, such as the number of deleted keys. */
export function flag(member: Json | undefined, name: string): boolean | undefined {
  if (member === undefined || typeof member === 'boolean') return member;
  if (member === 0 || member === 1 || member === '0' || member === '1') return Number(member) === 1;
  throw wrongMember(name, 'true, false, 0 or 1', member);
}

export function wrongMember(name: string, allowed: string, member: Json): FormError {
  return new FormError(`its ${name} must be ${allowed}, not ${JSON.stringify(member).slice(0, 100)}`);
}
