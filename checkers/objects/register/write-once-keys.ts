// The registers that a run writes only once, and reads at its end.

import type { History } from '../../history/history.ts';

export const writeOncePrefix = 'once-';

export function isWriteOnceKey(key: unknown): key is string {
  return typeof key === 'string' && key.startsWith(writeOncePrefix);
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
