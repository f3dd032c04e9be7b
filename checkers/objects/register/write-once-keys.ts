// The registers that a run writes only once, and reads at its end.

import type { History } from '../../history/history.ts';

const firstKey = 'k0';
/**
 * Adapters may map the digits of a key to a number, so these keys look like the rotating ones, which never get this far. The two also
 * stay apart modulo the usual sizes of a table.
 */
const offset = 1_025_400;
const laterKey = /^k1\d{6}$/;

/** `number` counts from 1. */
export function writeOnceKey(number: number): string {
  return number === 1 ? firstKey : `k${offset + number}`;
}

export function isWriteOnceKey(key: unknown): key is string {
  return key === firstKey || isLaterWriteOnceKey(key);
}

/** One of those that are written throughout the run. */
export function isLaterWriteOnceKey(key: unknown): boolean {
  return typeof key === 'string' && laterKey.test(key);
}

/** How many of them were acknowledged, and how many of those no read has looked at. */
export function countWriteOnceKeys(history: History): { readonly written: number; readonly unread: number } {
  const unread = new Set<string>();
  let written = 0;
  for (let index = 0; index < history.length; index++) {
    const { key, f } = history.type(index) === 'ok' ? history.op(index) : { key: undefined, f: '' };
    if (!isWriteOnceKey(key)) continue;
    if (f === 'read') unread.delete(key);
    else unread.add(key);
    if (f !== 'read') written++;
  }
  return { written, unread: unread.size };
}
