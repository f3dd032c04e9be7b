// Turns an integer into a long string, and back.

import { createHash } from 'node:crypto';
import type { Json } from '../../../checkers/json.ts';
import { plural } from '../../../checkers/plural.ts';

/** It needs no escaping in JSON or in a URL. It hardly compresses, and no two values have a part in common. */
export function pad(key: string, value: number, bytes: number): string {
  const filler = createHash('shake256', { outputLength: bytes })
    .update(`${key} ${value}`)
    .digest('base64url');
  return `v${value}_${filler}`.slice(0, bytes);
}

/** The integer if the padding is intact. Otherwise a description of the damage, which a checker sees as a value that nobody wrote. */
export function strip(key: string, read: Json, bytes: number): number | string {
  if (typeof read !== 'string') return `damaged: ${JSON.stringify(read).slice(0, 20)} is not a string`;
  const value = Number(/^v(\d+)_/.exec(read)?.[1] ?? 0);
  const written = pad(key, value, bytes);
  if (read === written) return value;
  if (read.length !== bytes) return `damaged: ${plural(read.length, 'byte')} long`;
  let offset = 0;
  while (read[offset] === written[offset]) offset++;
  return `damaged at byte ${offset}`;
}
