// JSON values and their canonical text, which is used to compare and intern values.

export type Json =
  null | boolean | number | string | readonly Json[] | { readonly [member: string]: Json | undefined };

/**
 * The maximum nesting of arrays and objects. Functions that walk a value are recursive, so input must not determine the depth.
 */
export const maxNesting = 100;

/**
 * Two texts are equal exactly if the values are equal as JSON: object members are sorted by name, and `-0` becomes `0`. `3`,
 * `"3"` and `[3]` stay different.
 * Throws a TypeError for values that JSON cannot represent (NaN, infinities, holes, bigints, dates, buffers and other
 * instances), because a value that silently becomes `null` or `{}` would be checked as another value. Also throws for values
 * nested deeper than {@link maxNesting}.
 */
export function canonicalJson(value: Json): string {
  return canonicalText(value, maxNesting);
}

function canonicalText(value: unknown, nesting: number): string {
  if (typeof value === 'number') {
    if (!Number.isFinite(value)) throw notJson(String(value));
    return Object.is(value, -0) ? '0' : String(value);
  }
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return JSON.stringify(value);
  if (typeof value !== 'object') throw notJson(typeof value);
  if (nesting === 0) throw new TypeError(`a value nested deeper than ${maxNesting} levels`);
  return Array.isArray(value) ? arrayText(value, nesting - 1) : objectText(value, nesting - 1);
}

function arrayText(items: readonly unknown[], nesting: number): string {
  let text = '';
  // `map` would skip holes.
  for (const item of items) text += `${text === '' ? '' : ','}${canonicalText(item, nesting)}`;
  return `[${text}]`;
}

function objectText(value: object, nesting: number): string {
  if (!isPlain(value)) throw notJson(`an instance of ${value.constructor.name}`);
  let text = '';
  // The default order compares UTF-16 code units.
  for (const name of Object.keys(value).sort()) {
    const member = (value as Readonly<Record<string, unknown>>)[name];
    if (member === undefined) continue;
    text += `${text === '' ? '' : ','}${JSON.stringify(name)}:${canonicalText(member, nesting)}`;
  }
  return `{${text}}`;
}

/** Whether this is an object literal of any realm, or has no prototype. */
export function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

function notJson(found: string): TypeError {
  return new TypeError(`not a JSON value: ${found}`);
}

/** Parses JSON; returns undefined if the text is invalid. */
export function parseJson(text: string): Json | undefined {
  try {
    return JSON.parse(text) as Json;
  } catch {
    return undefined;
  }
}

/** Equality of values as JSON; see {@link canonicalJson}. `undefined` (absent) equals only itself. */
export function sameValue(a: Json | undefined, b: Json | undefined): boolean {
  if (a === b) return true;
  if (!isComposite(a) || !isComposite(b)) return false;
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, at) => sameValue(item, b[at]));
  return canonicalJson(a) === canonicalJson(b);
}

function isComposite(value: Json | undefined): value is Exclude<Json, null | boolean | number | string> {
  return typeof value === 'object' && value !== null;
}

export function isJsonObject(value: Json | undefined): value is { readonly [member: string]: Json } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
