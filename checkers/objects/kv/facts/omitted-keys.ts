// A list says that the keys which it leaves out are absent. Checking that for every key that ever had the prefix would take quadratic
// time, so a key counts only from its first write until a list has shown that it is gone for good.

import { pushTo } from '../../../push-to.ts';
import type { KvCall, Page } from '../specification/kv-history.ts';
import type { Facts } from './facts.ts';
import { forEachSighting } from './sightings.ts';

export function omittedKeys(facts: Facts): ReadonlyMap<KvCall, readonly string[]> {
  const listsByPrefix = new Map<string, KvCall[]>();
  for (const call of facts.kv.calls) if (call.f === 'list') pushTo(listsByPrefix, call.key, call);
  const lastUses = lastUseOfKeys(facts);
  const omitted = new Map<KvCall, readonly string[]>();
  for (const [prefix, lists] of listsByPrefix) {
    lists.sort((a, b) => a.completedAt - b.completedAt);
    /** At i: the first invocation among the lists from i on. */
    const firstInvoked = lists.map(({ invokedAt }) => invokedAt);
    for (let i = lists.length - 2; i >= 0; i--)
      firstInvoked[i] = Math.min(firstInvoked[i] as number, firstInvoked[i + 1] as number);
    const unborn = facts.writes
      .keysUnder(prefix)
      .map((key) => ({ key, bornAt: facts.writes.byKey.get(key)?.firstPut?.call.invokedAt ?? Infinity }))
      .filter(({ bornAt }) => bornAt !== Infinity)
      .sort((a, b) => b.bornAt - a.bornAt);
    /** The completion of the list that showed each key to be gone. */
    const goneAt = new Map<string, number>();
    lists.forEach((list, i) => {
      while ((unborn.at(-1)?.bornAt ?? Infinity) < list.completedAt)
        goneAt.set(unborn.pop()?.key as string, Infinity);
      const listed = new Set(list.entries?.map(({ key }) => key));
      const keys: string[] = [];
      for (const [key, at] of goneAt) {
        if (at < (firstInvoked[i] as number)) goneAt.delete(key);
        if (at < list.invokedAt || listed.has(key) || !isCovered(key, list.page)) continue;
        keys.push(key);
        if (at === Infinity && list.invokedAt > (lastUses.get(key) ?? -1)) goneAt.set(key, list.completedAt);
      }
      if (keys.length > 0) omitted.set(list, keys);
    });
  }
  return omitted;
}

/** By key: the position after which nothing needs it to exist. */
function lastUseOfKeys({ kv, deadlines }: Facts): ReadonlyMap<string, number> {
  const lastUses = new Map<string, number>();
  const use = (key: string, at: number): void => {
    if (at > (lastUses.get(key) ?? -1)) lastUses.set(key, at);
  };
  kv.calls.forEach(({ changes, f }, index) => {
    const deadline = deadlines[index] as number;
    // An indeterminate batch may still take effect for the sake of another of its keys.
    if (deadline !== Infinity || f === 'batch') for (const { key } of changes) use(key, deadline);
  });
  forEachSighting(kv, ({ key }, _id, completedAt) => use(key, completedAt));
  return lastUses;
}

/** Whether the page would have the key if it existed. */
export function isCovered(key: string, page: Page | undefined): boolean {
  return page?.hasUnknownRange !== true && isOnPage(key, page);
}

export function isOnPage(key: string, page: Page | undefined): boolean {
  // In any order, a key does not come after itself.
  if (page?.hasUnknownRange === true) return key !== page.after;
  if (page?.after !== undefined && key <= page.after) return false;
  return key >= (page?.first ?? key) && key <= (page?.last ?? key);
}
