// The shape of versioned values: `[version value]`, with nil for an unknown version.

import { isPair } from '../../history/keys.ts';
import { type Json, sameValue } from '../../json.ts';
import { bare } from '../../json-errors.ts';

/** Whether a read returned that the key was never written: no version, or version 0. */
export function isUnwritten(value: Json | undefined): boolean {
  return isNilPair(value) || sameValue(value, [0, null]);
}

export function isNilPair(value: Json | undefined): boolean {
  return isPair(value) && value[0] === null && value[1] === null;
}

/** The argument of a write or a cas without its unknown version; undefined if the value has another form. */
export function argumentOf(f: string, value: Json | undefined): Json | undefined {
  if (!isPair(value) || value[0] !== null || value[1] === null) return undefined;
  const [, argument] = value;
  if (f === 'write') return argument;
  return f === 'cas' && isPair(argument) && !argument.includes(null) ? argument : undefined;
}

export function textOf(value: Json | undefined): string {
  return value === undefined ? 'nil' : bare(JSON.stringify(value));
}
