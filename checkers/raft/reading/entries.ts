// Reads the entries of an append. Only a hash of each command is kept.

import { isJsonObject, type Json } from '../../json.ts';
import type { Append, RaftEntry } from '../events.ts';
import { commandHashes } from './command-hash.ts';
import { embeddedJson } from './embedded-json.ts';
import { integerOf, isBlank, type Members, normalizedName } from './members.ts';

const typeNames = new Set(['type', 'kind', 'op', 'f', 'entrytype']);
const configurationWords = /config|member|voter|learner|joint|(?:add|remove)(?:node|server|peer)/;

/** Undefined if the append may have entries that cannot be read. */
export function entriesOf(members: Members): Pick<Append, 'entries' | 'hasUnreadEntries'> | undefined {
  const entries = members.get('entries') ?? members.get('logentries');
  if (entries === undefined || entries === null) {
    const isHidden = members.hasItems() || isJsonObject(members.get('entry'));
    return isHidden ? undefined : { entries: [] };
  }
  if (!Array.isArray(entries)) return undefined;
  const decoded = (entries as readonly Json[]).map((entry) =>
    typeof entry === 'string' ? (embeddedJson(entry) ?? entry) : entry,
  );
  // A blank entry is a placeholder whose zeros were omitted.
  const hasUnreadEntries = decoded.some((entry) => termOf(entry) === undefined && !isBlank(entry));
  return { entries: decoded.map(entryOf), ...(hasUnreadEntries && { hasUnreadEntries }) };
}

function termOf(entry: Json): number | undefined {
  if (!isJsonObject(entry)) return undefined;
  for (const name in entry) if (normalizedName(name) === 'term') return integerOf(entry[name]);
  return undefined;
}

function entryOf(entry: Json): RaftEntry {
  if (!isJsonObject(entry)) return { term: 0 };
  return {
    term: Math.max(0, termOf(entry) ?? 0),
    ...commandHashes(entry),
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
