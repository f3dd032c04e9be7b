// Hashes, compares and copies arrays and objects for the dictionary. Their canonical text would serve too, but it takes longer to
// build than all of this, and as much memory as the values.

import { canonicalJson, isPlain, type Json, maxNesting } from '../json.ts';

type Members = { readonly [member: string]: Json | undefined };

const seeds = { null: 1, false: 2, true: 3, number: 4, array: 5, object: 6 } as const;

const double = new Float64Array(1);
const halves = new Int32Array(double.buffer);

/** The same for values that are equal as JSON. Throws a TypeError for a value that is not JSON. */
export function hashOfValue(value: Json): number {
  const hash = hashWithin(value, maxNesting);
  if (hash !== undefined) return hash;
  // Its error names the part that is not JSON.
  throw new TypeError(`not a JSON value: ${canonicalJson(value)}`);
}

export function mix(hash: number, next: number): number {
  const mixed = Math.imul(Math.imul(hash, 0x9e3779b1) ^ next, 0x85ebca6b);
  return mixed ^ (mixed >>> 15);
}

/** Undefined for a value that is not JSON. */
function hashWithin(value: unknown, nesting: number): number | undefined {
  if (typeof value === 'number') return hashOfNumber(value);
  if (typeof value === 'string') return hashOfText(value);
  if (typeof value === 'boolean') return value ? seeds.true : seeds.false;
  if (value === null) return seeds.null;
  if (typeof value !== 'object' || nesting === 0) return undefined;
  return Array.isArray(value) ? hashOfArray(value, nesting - 1) : hashOfObject(value, nesting - 1);
}

function hashOfNumber(value: number): number | undefined {
  if ((value | 0) === value) return mix(seeds.number, value);
  double[0] = value;
  return Number.isFinite(value) ? mix(halves[0]!, halves[1]!) : undefined;
}

/** FNV-1a. */
function hashOfText(text: string): number {
  let hash = 0x811c9dc5 | 0;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash;
}

function hashOfArray(items: readonly unknown[], nesting: number): number | undefined {
  let hash: number = seeds.array;
  for (let at = 0; at < items.length; at++) {
    const item = hashWithin(items[at], nesting);
    if (item === undefined) return undefined;
    hash = mix(hash, item);
  }
  return hash;
}

function hashOfObject(object: object, nesting: number): number | undefined {
  if (!isPlain(object)) return undefined;
  let hash: number = seeds.object;
  for (const name of Object.keys(object)) {
    const value = (object as Members)[name];
    if (value === undefined) continue;
    const member = hashWithin(value, nesting);
    if (member === undefined) return undefined;
    // A sum does not depend on the order of the members.
    hash = (hash + mix(hashOfText(name), member)) | 0;
  }
  return hash;
}

/** Equality as JSON, for a `copy` from {@link frozenCopy} and a value that has a hash. */
export function equalsCopy(copy: Json | undefined, value: Json | undefined): boolean {
  if (copy === value) return true;
  if (typeof copy !== 'object' || typeof value !== 'object' || copy === null || value === null) return false;
  if (Array.isArray(copy) || Array.isArray(value))
    return Array.isArray(copy) && Array.isArray(value) && equalItems(copy, value);
  let members = 0;
  for (const name of Object.keys(value)) {
    const member = (value as Members)[name];
    if (member === undefined) continue;
    if (!Object.hasOwn(copy, name) || !equalsCopy((copy as Members)[name], member)) return false;
    members++;
  }
  return members === Object.keys(copy).length;
}

function equalItems(copy: readonly Json[], items: readonly Json[]): boolean {
  return copy.length === items.length && items.every((item, at) => equalsCopy(copy[at], item));
}

/** What parsing the canonical text would give, frozen throughout. */
export function frozenCopy(value: Json): Json {
  if (typeof value !== 'object' || value === null) return value === 0 ? 0 : value;
  if (Array.isArray(value)) return Object.freeze((value as readonly Json[]).map(frozenCopy));
  const copy: Record<string, Json> = {};
  for (const name of sortedNames(value as Members)) {
    const member = (value as Members)[name];
    if (member === undefined) continue;
    // An assignment would set the prototype.
    if (name === '__proto__')
      Object.defineProperty(copy, name, { value: frozenCopy(member), enumerable: true });
    else copy[name] = frozenCopy(member);
  }
  return Object.freeze(copy);
}

/** Up to this many names, an insertion sort is several times as fast as the built-in one. */
const maxInsertedNames = 8;

function sortedNames(object: Members): readonly string[] {
  const names = Object.keys(object);
  if (names.length > maxInsertedNames) return names.sort();
  for (let next = 1; next < names.length; next++) {
    const name = names[next]!;
    let at = next;
    for (; at > 0 && names[at - 1]! > name; at--) names[at] = names[at - 1]!;
    names[at] = name;
  }
  return names;
}
