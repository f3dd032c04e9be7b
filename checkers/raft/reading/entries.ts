// Reads the entries of an append. Only a hash of each command is kept.

import { isJsonObject, type Json } from '../../json.ts';
import type { Append, MemberField, RaftEntry } from '../events.ts';
import { commandHashes, valueHash } from './command-hash.ts';
import { embeddedJson } from './embedded-json.ts';
import { integerOf, isBlank, type JsonObject, type Members, normalizedName } from './members.ts';

const typeNames = new Set(['type', 'kind', 'op', 'f', 'entrytype']);
const memberWords = /config|member|voter|learner|joint|(?:add|remove)(?:node|server|peer)/;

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
  const read = { term: Math.max(0, termOf(entry) ?? 0), ...commandHashes(entry) };
  if (isConfiguration(entry)) return Object.assign(read, { isConfiguration: true } as const);
  const memberFields = memberFieldsIn(entry, '', 2);
  return memberFields.length === 0 ? read : Object.assign(read, { memberFields });
}

function isConfiguration(entry: JsonObject): boolean {
  for (const name in entry) if (typeIn(name, entry[name]) === 'configuration') return true;
  return false;
}

function typeIn(name: string, value: Json | undefined): string | undefined {
  return typeof value === 'string' && typeNames.has(normalizedName(name)) ? normalizedName(value) : undefined;
}

function memberFieldsIn(object: JsonObject, path: string, depth: number): readonly MemberField[] {
  const fields: MemberField[] = [];
  for (const name in object) {
    const value = object[name] as Json;
    const word = typeIn(name, value) ?? normalizedName(name);
    if (memberWords.test(word) && !isBlank(value))
      fields.push({
        name: valueHash(`${path}/${word}`),
        hash: valueHash(value),
        ...(typeof value === 'object' && { isList: true }),
      });
    else if (depth > 1 && isJsonObject(value)) fields.push(...memberFieldsIn(value, word, depth - 1));
  }
  return fields;
}
