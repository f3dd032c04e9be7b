// Formats keys and values for sentences.

import type { Json } from '../../json.ts';
import { readableJson } from '../../readable-json.ts';

/** A plain word is shown without quotes. */
export function keyText(value: Json): string {
  if (typeof value === 'string' && /^[\w.:/-]{1,40}$/u.test(value)) return value;
  const text = readableJson(value);
  return text.length <= 60 ? text : `${text.slice(0, 59)}…`;
}

/** Prefixes a numeric key with "key", because a number alone would look like a value. */
export function keyName(key: Json): string {
  return typeof key === 'number' ? `key ${key}` : keyText(key);
}

/** Formats a list. A long list is cut to its last elements, which matter most. */
export function listText(list: readonly Json[]): string {
  const shown = list.slice(-8).map(keyText).join(' ');
  return list.length > 8 ? `[… ${shown}]` : `[${shown}]`;
}
