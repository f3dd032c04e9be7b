// Reads the entries of an append. Only a hash of each command is kept.

import { isJsonObject, type Json } from '../../json.ts';
import type { RaftEntry } from '../events.ts';
import { integerOf, isBlank, type Members, normalizedName } from './members.ts';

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
const typeNames = new Set(['type', 'kind', 'op', 'f', 'entrytype']);
const configurationWords = /config|member|voter|learner|joint|(?:add|remove)(?:node|server|peer)/;

/** Undefined if the append may have entries that cannot be read. */
export function entriesOf(members: Members): readonly RaftEntry[] | undefined {
  const entries = members.get('entries') ?? members.get('logentries');
  if (entries === undefined || entries === null) {
    const isHidden = members.hasItems() || isJsonObject(members.get('entry'));
    return isHidden ? undefined : [];
  }
  return Array.isArray(entries) ? (entries as readonly Json[]).map(entryOf) : undefined;
}

function entryOf(entry: Json): RaftEntry {
  if (!isJsonObject(entry)) return { term: 0 };
  let term = 0;
  let hash: number | undefined;
  for (const name in entry) {
    const [normalized, value] = [normalizedName(name), entry[name] as Json];
    if (normalized === 'term') term = Math.max(0, integerOf(value) ?? 0);
    else if (commandNames.has(normalized)) hash = ((hash ?? 0) + hashOfMember(normalized, value)) >>> 0;
  }
  return {
    term,
    ...(hash !== undefined && { hash: hash.toString(36) }),
    ...(isConfiguration(entry, 2) && { isConfiguration: true }),
  };
}

function isConfiguration(value: Json | undefined, depth: number): boolean {
  if (!isJsonObject(value) || depth === 0) return false;
  for (const name in value) {
    const [normalized, member] = [normalizedName(name), value[name]];
    const word =
      typeNames.has(normalized) && typeof member === 'string' ? normalizedName(member) : normalized;
    if ((configurationWords.test(word) && !isBlank(member)) || isConfiguration(member, depth - 1))
      return true;
  }
  return false;
}

/** It does not depend on the order of members, or on whether an empty one is omitted, since a node may encode an entry anew. */
function hashOfMember(name: string, value: Json | undefined): number {
  if (!value) return 0;
  if (typeof value !== 'object') return hashOfText(`${name}=${value}`);
  let sum = 0;
  for (const [inner, member] of Object.entries(value))
    sum = (sum + hashOfMember(`${name}.${inner}`, member)) >>> 0;
  return sum;
}

/** FNV-1a. */
function hashOfText(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash >>> 0;
}
