// Formats values for messages: as JSON, except that values which only EDN has are written as in EDN.

import { canonicalJson, type Json } from './json.ts';

/** Writes `{1, 2}` for `{"edn/set":[1,2]}`, and canonical JSON for values without such parts. */
export function readableJson(value: Json): string {
  const text = canonicalJson(value);
  return text.includes('"edn/') ? ednText(value) : text;
}

function ednText(value: Json): string {
  if (Array.isArray(value)) return `[${(value as readonly Json[]).map(ednText).join()}]`;
  if (typeof value !== 'object' || value === null) return canonicalJson(value);
  const members = Object.entries(value as { readonly [name: string]: Json });
  const [only, ...others] = members;
  const special = only === undefined || others.length > 0 ? undefined : specialText(...only);
  if (special !== undefined) return special;
  const texts = members
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, member]) => `${JSON.stringify(name)}:${ednText(member)}`);
  return `{${texts.join()}}`;
}

/** Undefined if the member has no special meaning. */
function specialText(name: string, value: Json): string | undefined {
  const items = Array.isArray(value) ? (value as readonly Json[]) : [];
  switch (name) {
    case 'edn/set':
      return `{${items.map(ednText).join(', ')}}`;
    case 'edn/map':
      return `{${items.map((entry) => (entry as readonly Json[]).map(ednText).join(' ')).join(', ')}}`;
    case 'edn/ratio':
      return items.map(plainText).join('/');
    case 'edn/tagged':
      return `#${plainText(items[0] as Json)} ${ednText(items[1] as Json)}`;
    case 'edn/regex':
      return `#"${plainText(value)}"`;
    case 'edn/var':
      return `#'${plainText(value)}`;
    case 'edn/string':
      return canonicalJson(value);
    case 'edn/double':
    case 'edn/decimal':
    case 'edn/integer':
    case 'edn/keyword':
    case 'edn/symbol':
    case 'edn/character':
      return plainText(value);
    default:
      return undefined;
  }
}

/** Omits the quotes of a string, which holds digits or a name here. */
function plainText(value: Json): string {
  return typeof value === 'string' ? value : canonicalJson(value);
}
