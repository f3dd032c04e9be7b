// Tries every order of the gets in a window, to prove that a string has none.
//
// The search may only allow too much. A window that omits earlier gets starts from any string with all crashed writes unused, and where two orders meet, it counts as
// used only the crashed writes that both have used. So it does not have to tell their combinations apart.

import type { SearchCredit } from '../../search-credit.ts';
import { NextGets } from './next-gets.ts';
import { emptyOrder, type StringOrder } from './string-order.ts';
import type { StringSteps } from './string-steps.ts';

export interface Window {
  /** The index of its first get. */
  readonly first: number;
  /** The position of its last completion. */
  readonly end: number;
}

/** In gets. A longer window knows more of the crashed writes that are used up. */
const WINDOW_SIZES = [0, 4, 16, Infinity];

/** The windows to try for the get that completes at this position, the shortest first. */
export function windowsUntil({ gets }: StringSteps, end: number): Window[] {
  const last = gets.findIndex(({ completedAt }) => completedAt === end);
  const firsts = new Set(WINDOW_SIZES.map((size) => Math.max(0, last - size)));
  return Array.from(firsts, (first) => ({ first, end }));
}

/** Whether the history up to the end of the window certainly has no legal order. Throws SearchAborted. */
export function isRefuted(
  steps: StringSteps,
  initial: string,
  { first, end }: Window,
  credit: SearchCredit,
): boolean {
  const rules = {
    initial: first === 0 ? initial : undefined,
    maxCost: Infinity,
    maxOrders: Infinity,
    merge: withCommonUses,
  };
  const nextGets = new NextGets(steps, rules, credit);
  const start = emptyOrder(steps, first === 0 ? 0 : steps.gets[first]!.invokedAt);
  for (let orders = [start]; orders.length > 0; orders = nextGets.after(orders)) {
    if (orders.some(({ deadline }) => deadline > end)) return false;
    credit.reach(orders[0]!.next - start.next);
  }
  return true;
}

function withCommonUses(a: StringOrder, b: StringOrder): StringOrder {
  if (a.crashedUses.every((uses, group) => uses <= b.crashedUses[group]!)) return a;
  return { ...a, crashedUses: a.crashedUses.map((uses, group) => Math.min(uses, b.crashedUses[group]!)) };
}
