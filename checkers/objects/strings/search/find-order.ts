// Looks for the order of a string with a beam of the orders that use the fewest crashed writes.

import { searchWithRewinds } from '../../rewinding-beam.ts';
import type { SearchCredit } from '../../search-credit.ts';
import { CRASHED_PUT_COST, NextGets } from './next-gets.ts';
import { emptyOrder, rowsOf, type StringOrder } from './string-order.ts';
import type { StringStep, StringSteps } from './string-steps.ts';

const LEVEL_COUNT = 7;

export class OrderFinder {
  /** The furthest deadline so far. The operations that complete before it have a legal order. */
  reached = 0;
  readonly #steps: StringSteps;
  readonly #initial: string;
  readonly #credit: SearchCredit;

  constructor(steps: StringSteps, initial: string, credit: SearchCredit) {
    this.#steps = steps;
    this.#initial = initial;
    this.#credit = credit;
  }

  /** Rows in a legal order; undefined if the search is stuck. Throws SearchAborted. */
  find(): number[] | undefined {
    const order = searchWithRewinds({
      start: emptyOrder(this.#steps, 0),
      depth: this.#steps.gets.length,
      levelCount: LEVEL_COUNT,
      nextLayer: (orders, _, level) => this.#nextLayer(orders, level),
    });
    return order && rowsOf(this.#steps, order);
  }

  #nextLayer(orders: readonly StringOrder[], level: number): StringOrder[] {
    const width = 2 * 2 ** level;
    let minCost = Infinity;
    for (const { deadline, next, cost } of orders) {
      this.reached = Math.max(this.reached, deadline);
      this.#credit.reach(next);
      minCost = Math.min(minCost, cost);
    }
    for (let range = level; ; range = 2 * range + 1) {
      const maxCost = minCost + range;
      const rules = { initial: this.#initial, maxCost, maxOrders: 2 * width, merge: cheaper };
      const nextGets = new NextGets(this.#steps, rules, this.#credit);
      const ranked = nextGets.after(orders).map((order) => ({ order, rank: expectedCost(order) }));
      ranked.sort((a, b) => a.rank - b.rank || a.order.open.length - b.order.open.length);
      // A narrow beam may have lost the cheap orders, so only a wider one spends many crashed writes.
      const isLast = !nextGets.isCutShort || range > 4 ** (level + 1);
      if (isLast || (ranked[0]?.rank ?? Infinity) <= maxCost)
        return ranked.slice(0, width).map(({ order }) => order);
    }
  }
}

function cheaper(a: StringOrder, b: StringOrder): StringOrder {
  return b.cost < a.cost ? b : a;
}

/** Adds a crashed put if the order has passed a get, so that no completed write can begin its result again. */
function expectedCost({ last, open, cost }: StringOrder): number {
  const isPassed = (get: StringStep): boolean =>
    get.f === 'get' &&
    !get.text.startsWith(last!.step.text) &&
    !open.some(({ f, text }) => f === 'put' && get.text.startsWith(text));
  return open.some(isPassed) ? cost + CRASHED_PUT_COST : cost;
}
