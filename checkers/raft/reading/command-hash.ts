// Hashes an entry's command. A node may encode an entry again, so the hash does not depend on the order of members or on whether an
// empty one is omitted, and bytes that cannot be decoded are hashed separately.

import { type Json, maxNesting } from '../../json.ts';
import type { RaftEntry } from '../events.ts';
import { embeddedJson } from './embedded-json.ts';
import { type JsonObject, normalizedName } from './members.ts';

/** An entry's other members may differ between nodes, as a flag for "committed" does. */
const commandNames = new Set([
  'command',
  'cmd',
  'data',
  'op',
  'operation',
  'key',
  'value',
  'payload',
  'hash',
]);

interface Sums {
  decoded: number;
  opaque: number;
}

export function commandHashes(entry: JsonObject): Pick<RaftEntry, 'hash' | 'bytesHash'> {
  const names = Object.keys(entry).filter((name) => commandNames.has(normalizedName(name)));
  if (names.length === 0) return {};
  const hashName = names.find((name) => normalizedName(name) === 'hash' && entry[name]);
  if (hashName !== undefined) return { hash: hashOfText(JSON.stringify(entry[hashName])).toString(36) };
  const sums: Sums = { decoded: 0, opaque: 0 };
  for (const name of names) addMember(sums, normalizedName(name), entry[name], maxNesting);
  const hash = sums.decoded.toString(36);
  return sums.opaque === 0 ? { hash } : { hash, bytesHash: sums.opaque.toString(36) };
}

export function valueHash(value: Json): string {
  const sums: Sums = { decoded: 0, opaque: 0 };
  addMember(sums, '', value, maxNesting);
  return ((sums.decoded + sums.opaque) >>> 0).toString(36);
}

function addMember(sums: Sums, path: string, member: Json | undefined, depth: number): void {
  if (!member || depth === 0) return;
  const value = typeof member === 'string' ? (embeddedJson(member) ?? member) : member;
  // A store looks a key up by its bytes, so it cannot encode them again.
  const isKey = /key$/i.test(path);
  const part = mayBeEncoded(value) && !isKey ? 'opaque' : 'decoded';
  if (typeof value === 'object' && part === 'decoded') {
    for (const [name, inner] of Object.entries(value)) addMember(sums, `${path}.${name}`, inner, depth - 1);
    return;
  }
  const text = typeof value === 'object' ? JSON.stringify(value) : String(value);
  for (const piece of part === 'decoded' && !isKey ? unorderedPieces(text) : [text])
    sums[part] = (sums[part] + hashOfText(`${path}=${piece}`)) >>> 0;
}

/** Text such as `a=1,b=2` may list a map in any order. */
function unorderedPieces(text: string): readonly string[] {
  const plain = text.length % 4 === 0 && base64.test(text) ? atob(text) : text;
  const words = plain.split(/[ ,;|]/);
  return words.filter((word) => /[=:]/.test(word)).length > 1 ? words : [text];
}

const base64 = /^[A-Za-z\d+/]+={0,2}$/;
const hex = /^[\da-f]{8}[\da-f]*$/i;
/** Such as base64 for URLs, or without padding. */
const longToken = /^[\w+/-]{12}[\w+/-]*={0,2}$/;
/** Raw bytes, or text with members of its own, as in EDN, XML or a form. */
const structure = /[\p{Cc}{<&]/u;
/** Bytes in base64 almost always have a capital letter, or a digit among the letters. */
const wordOrNumber = /^[a-z_/-]*\d*$/;
const uuid = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;
const plainText = /^[\w .:=/-]+$/;
/** Fewer cannot hold two members. */
const minBytes = 4;

function mayBeEncoded(value: Json): boolean {
  if (Array.isArray(value)) return value.length >= minBytes && (value as readonly Json[]).every(isByte);
  if (typeof value !== 'string') return false;
  if (hex.test(value) || structure.test(value)) return true;
  if (wordOrNumber.test(value) || uuid.test(value)) return false;
  if (value.length % 4 !== 0 || !base64.test(value)) return longToken.test(value);
  const decoded = atob(value);
  return !plainText.test(decoded) || mayBeEncoded(decoded);
}

/** Java's bytes are signed. */
function isByte(value: Json): boolean {
  return typeof value === 'number' && value >= -128 && value <= 255;
}

/** FNV-1a. */
function hashOfText(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash >>> 0;
}
