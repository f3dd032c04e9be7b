// Keys as text. Other tools have keys of any type: 3 becomes "3", and the string "3" becomes "\"3\"", so that different keys stay
// different. Other strings stay as they are.

import { canonicalJson, type Json } from '../json.ts';

/** The text of a key. Null is not a key. */
export function keyText(key: Json): string {
  if (typeof key !== 'string') return canonicalJson(key);
  return encodesAnotherKey(key) ? JSON.stringify(key) : key;
}

/** The key that has this text: `keyText(keyOf(text))` is `text`. */
export function keyOf(text: string): Json {
  const other = tryParse(text);
  return other !== undefined && keyText(other) === text ? other : text;
}

function encodesAnotherKey(text: string): boolean {
  const other = tryParse(text);
  return other !== undefined && keyText(other) === text;
}

function tryParse(text: string): Json | undefined {
  // Most keys are plain words, for which JSON.parse would throw, and throwing is slow.
  if (!/^(?:[[{"0-9-]|true$|false$)/.test(text)) return undefined;
  try {
    const value = JSON.parse(text) as Json;
    // Throws for numbers that are too large and for values that are nested too deeply.
    canonicalJson(value);
    return value;
  } catch {
    return undefined;
  }
}
