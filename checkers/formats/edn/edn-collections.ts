// Converts EDN sets and maps, whose items must be distinct, to JSON values. Equal collections become equal values.

import { FormatError, type Place } from '../../history/history-file-error.ts';
import { canonicalJson, type Json } from '../../json.ts';
import { quoted } from '../../json-errors.ts';
import { isKeywordText } from './edn-names.ts';

/** The key of a map that holds canonical JSON text, for JSON values without an equivalent in EDN. */
export const JSON_TEXT = ':faultline/json';

export function setOf(items: readonly Json[]): Json {
  rejectDuplicates(items, 'the item');
  return { 'edn/set': sortCanonically(items) };
}

/** `items`: alternating keys and values. `namespace`: the default for keywords that have none. */
export function mapOf(items: readonly Json[], namespace?: string): Json {
  if (items.length % 2 === 1) throw new FormatError('found "}" after a key; expected its value');
  const entries: [Json, Json][] = [];
  for (let i = 0; i < items.length; i += 2) {
    const key = items[i] as Json;
    entries.push([namespace === undefined ? key : inNamespace(key, namespace), items[i + 1] as Json]);
  }
  return mapOfEntries(entries);
}

/** Keywords and strings become the names of members, a keyword with its colon. Maps with other keys become a list of entries. */
export function mapOfEntries(entries: readonly (readonly [Json, Json])[]): Json {
  const [first] = entries;
  const isAlone = entries.length === 1 && first !== undefined;
  const text = isAlone && first[0] === JSON_TEXT ? jsonIn(first[1]) : undefined;
  if (text !== undefined) return text;
  const isSpecial = isAlone && typeof first[0] === 'string' && first[0].startsWith('edn/');
  if (!isSpecial && entries.every(([key]) => typeof key === 'string')) {
    // An assignment would set the prototype for a member named __proto__.
    const members = Object.fromEntries(entries) as { readonly [name: string]: Json };
    if (Object.keys(members).length === entries.length) return members;
  }
  rejectDuplicates(
    entries.map(([key]) => key),
    'the key',
  );
  return { 'edn/map': sortCanonically(entries) };
}

/** Keys with a namespace keep it. The namespace `_` stands for none. */
function inNamespace(key: Json, namespace: string): Json {
  if (typeof key !== 'string' || !isKeywordText(key)) return key;
  if (key.startsWith(':_/')) return `:${key.slice(3)}`;
  return key.includes('/') ? key : `:${namespace}/${key.slice(1)}`;
}

/** Throws FormatError. A set, a map or a tag is several levels of JSON, so a form within the reader's limit can exceed the limit for values. */
export function canonicalForm(form: Json, place?: Place): string {
  try {
    return canonicalJson(form);
  } catch (error) {
    throw error instanceof TypeError ? new FormatError(`found ${error.message}`, place) : error;
  }
}

function rejectDuplicates(forms: readonly Json[], what: string): void {
  const seen = new Set<string>();
  for (const form of forms) {
    const text = canonicalForm(form);
    if (seen.has(text)) {
      const shown = typeof form === 'string' && isKeywordText(form) ? form : text;
      throw new FormatError(`${what} ${quoted(shown)} appears twice; duplicates are not allowed`);
    }
    seen.add(text);
  }
}

function sortCanonically(values: readonly Json[]): Json[] {
  return values
    .map((value) => [canonicalForm(value), value] as const)
    .sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0))
    .map(([, value]) => value);
}

/** The JSON value of a text that write-edn.ts has written; undefined for other texts. */
function jsonIn(text: Json): Json | undefined {
  if (typeof text !== 'string') return undefined;
  try {
    const value = JSON.parse(text) as Json;
    return canonicalJson(value) === text ? value : undefined;
  } catch {
    return undefined;
  }
}
