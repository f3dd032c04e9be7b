// Writes JSON values as EDN, on one line. The inverse of read-edn.ts for every value.

import { canonicalJson, type Json } from '../../json.ts';
import { JSON_TEXT } from './edn-collections.ts';
import { isKeywordText } from './edn-names.ts';
import { readEdn } from './read-edn.ts';
import { characterNames } from './read-token.ts';

/** Throws a TypeError for a value that is not JSON. */
export function ednText(json: Json): string {
  return textOf(json, undefined);
}

/** The texts of the special forms that have been written. Each is written in two ways, so nested ones would take exponential time. */
type Written = Map<Json, string>;

function textOf(json: Json, written: Written | undefined): string {
  if (json === null) return 'nil';
  if (typeof json === 'string') return isKeywordText(json) ? json : stringText(json);
  if (typeof json === 'number' && Number.isInteger(json) && !Number.isSafeInteger(json)) return asText(json);
  if (typeof json !== 'object') return canonicalJson(json);
  if (Array.isArray(json)) return `[${textsOf(json as readonly Json[], written)}]`;
  const members = Object.entries(json).filter((member): member is [string, Json] => member[1] !== undefined);
  const natural = (known: Written | undefined): string =>
    `{${members.map((member) => textsOf(member, known)).join(', ')}}`;
  const only = members.length === 1 ? members[0] : undefined;
  if (only === undefined || !(only[0].startsWith('edn/') || only[0] === JSON_TEXT)) return natural(written);
  const known = written ?? new Map<Json, string>();
  // The value may use these names for other purposes, so a text is used only if it reads back as the same value.
  const text =
    known.get(json) ??
    [specialText(...only, known), natural(known)].find((each) => readsBackAs(json, each)) ??
    asText(json);
  known.set(json, text);
  return text;
}

function textsOf(values: readonly Json[], written: Written | undefined): string {
  return values.map((value) => textOf(value, written)).join(' ');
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
function specialText(name: string, value: Json, written: Written): string {
  const items = Array.isArray(value) ? (value as readonly Json[]) : [];
  const text = plainText(value);
  switch (name) {
    case 'edn/string':
      return stringText(text);
    case 'edn/character':
      return characterText(text);
    case 'edn/decimal':
      return `${text}M`;
    case 'edn/regex':
      // A pattern's characters cannot be escaped without changing its text.
      return /[\p{Cc}\p{Cs}]/u.test(text) ? '' : `#"${text}"`;
    case 'edn/var':
      return `#'${text}`;
    case 'edn/ratio':
      return items.map(plainText).join('/');
    case 'edn/set':
      return `#{${textsOf(items, written)}}`;
    case 'edn/map':
      return `{${items.map((entry) => textsOf(Array.isArray(entry) ? (entry as readonly Json[]) : [], written)).join(', ')}}`;
    case 'edn/tagged':
      return `#${plainText(items[0] ?? null)} ${textOf(items[1] ?? null, written)}`;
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
