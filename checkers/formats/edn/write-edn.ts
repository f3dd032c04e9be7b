// Writes JSON values as EDN, on one line. The inverse of read-edn.ts for every value.

import { canonicalJson, type Json } from '../../json.ts';
import { JSON_TEXT } from './edn-collections.ts';
import { isKeywordText } from './edn-names.ts';
import { readEdn } from './read-edn.ts';
import { characterNames } from './read-token.ts';

/** Throws a TypeError for a value that is not JSON. */
export function ednText(json: Json): string {
  if (json === null) return 'nil';
  if (typeof json === 'string') return isKeywordText(json) ? json : stringText(json);
  if (typeof json === 'number' && Number.isInteger(json) && !Number.isSafeInteger(json)) return asText(json);
  if (typeof json !== 'object') return canonicalJson(json);
  if (Array.isArray(json)) return `[${textsOf(json as readonly Json[])}]`;
  const members = Object.entries(json).filter((member): member is [string, Json] => member[1] !== undefined);
  const natural = `{${members.map(textsOf).join(', ')}}`;
  const only = members.length === 1 ? members[0] : undefined;
  if (only === undefined || !(only[0].startsWith('edn/') || only[0] === JSON_TEXT)) return natural;
  // The value may use these names for other purposes, so a text is used only if it reads back as the same value.
  return [specialText(...only), natural].find((text) => readsBackAs(json, text)) ?? asText(json);
}

function textsOf(values: readonly Json[]): string {
  return values.map(ednText).join(' ');
}

function asText(json: Json): string {
  return `{${JSON_TEXT} ${stringText(canonicalJson(json))}}`;
}

function readsBackAs(json: Json, text: string): boolean {
  try {
    const [form, ...others] = readEdn(text);
    return form !== undefined && others.length === 0 && canonicalJson(form) === canonicalJson(json);
  } catch {
    return false;
  }
}

/** The EDN form that an object with one member represents. */
function specialText(name: string, value: Json): string {
  const items = Array.isArray(value) ? (value as readonly Json[]) : [];
  const text = plainText(value);
  switch (name) {
    case 'edn/string':
      return stringText(text);
    case 'edn/character':
      return characterText(text);
    case 'edn/decimal':
      return `${text}M`;
    case 'edn/ratio':
      return items.map(plainText).join('/');
    case 'edn/set':
      return `#{${textsOf(items)}}`;
    case 'edn/map':
      return `{${items.map((entry) => textsOf(Array.isArray(entry) ? (entry as readonly Json[]) : [])).join(', ')}}`;
    case 'edn/tagged':
      return `#${plainText(items[0] ?? null)} ${ednText(items[1] ?? null)}`;
    default:
      return text;
  }
}

function plainText(value: Json): string {
  return typeof value === 'string' ? value : canonicalJson(value);
}

/** Control characters and lone surrogates are escaped, because other tools may not preserve them. */
export function stringText(text: string): string {
  const plain = text.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n');
  return `"${plain.replaceAll(/[\p{Cc}\p{Cs}]/gu, unicodeEscape)}"`;
}

function characterText(character: string): string {
  const [name] = [...characterNames].find(([, named]) => named === character) ?? [];
  return `\\${name ?? character.replace(/[\p{Cc}\p{Cs}\s]/u, (each) => unicodeEscape(each).slice(1))}`;
}

function unicodeEscape(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
