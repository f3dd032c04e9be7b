// Reads maps in the forms that occur in histories: objects of JSON, and maps of EDN, whose keys may be numbers.

import { canonicalJson, type Json } from '../../json.ts';

export type Members = readonly (readonly [key: string, value: Json])[];

/** Undefined if the value is not a map. */
export function membersOf(value: Json | undefined): Members | undefined {
  if (value === null || typeof value !== 'object' || Array.isArray(value)) return undefined;
  const members: [string, Json][] = [];
  for (const name of Object.keys(value)) {
    const member = (value as { readonly [name: string]: Json | undefined })[name];
    if (member !== undefined) members.push([name, member]);
  }
  const first = members[0];
  if (members.length !== 1 || first?.[0].startsWith('edn/') !== true) return members;
  return first[0] === 'edn/map'
    ? (first[1] as readonly (readonly [Json, Json])[]).map(([key, member]) => [memberName(key), member])
    : undefined;
}

/** The name under which JSON writes a member with this key: `0` becomes `"0"`. */
export function memberName(key: Json): string {
  return typeof key === 'string' ? key : canonicalJson(key);
}
