// The registers that a run writes in order to delete them.

import type { History } from '../../history/history.ts';

/** Chosen like the offset in write-once-keys.ts, and apart from those keys too. */
const offset = 2_048_750;
const pattern = /^k2\d{6}$/;

/** `number` counts from 1. */
export function deletableKey(number: number): string {
  return `k${offset + number}`;
}

export function isDeletableKey(key: unknown): key is string {
  return typeof key === 'string' && pattern.test(key);
}

export interface DeleteCounts {
  readonly attempted: number;
  readonly acknowledged: number;
  /** Those after which a read of the key began and succeeded. */
  readonly read: number;
}

export function countDeletes(history: History): DeleteCounts {
  const unreadSince = new Map<string | undefined, number>();
  const counts = { attempted: 0, acknowledged: 0, read: 0 };
  for (let index = 0; index < history.length; index++) {
    if (history.isNemesis(index)) continue;
    const [type, f, key] = [history.type(index), history.f(index), history.key(index)];
    if (type === 'invoke' && f === 'delete') counts.attempted++;
    if (type !== 'ok') continue;
    if (f === 'delete') {
      counts.acknowledged++;
      unreadSince.set(key, index);
    } else if (f === 'read' && history.partner(index) > (unreadSince.get(key) ?? Infinity)) {
      counts.read++;
      unreadSince.delete(key);
    }
  }
  return counts;
}
