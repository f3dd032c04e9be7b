// Extends the orders of one layer by one get each. The result of that get is spelled out from left to right: it begins with the current
// string or with a put, and appends make up the rest.

import { pushTo } from '../../../push-to.ts';
import type { SearchCredit } from '../../search-credit.ts';
import { haveSameFuture, place, type StringOrder, withNextDeadline } from './string-order.ts';
import type { StringStep, StringSteps } from './string-steps.ts';

export interface LayerRules {
  /** The string before the first operation; undefined if it can be any. */
  readonly initial: string | undefined;
  /** No crashed write is placed that makes an order cost more. */
  readonly maxCost: number;
  /** Only this many orders are followed from each position in a result. */
  readonly maxOrders: number;
  /** Makes one order of two that differ only in their crashed writes. */
  readonly merge: (a: StringOrder, b: StringOrder) => StringOrder;
}

/** Crashed puts are rarer, and each can explain more. */
export const CRASHED_PUT_COST = 3;
const CRASHED_APPEND_COST = 1;

export class NextGets {
  /** Whether a higher `maxCost` may find more orders. */
  isCutShort = false;
  readonly #steps: StringSteps;
  readonly #rules: LayerRules;
  readonly #credit: SearchCredit;

  constructor(steps: StringSteps, rules: LayerRules, credit: SearchCredit) {
    this.#steps = steps;
    this.#rules = rules;
    this.#credit = credit;
  }

  after(orders: readonly StringOrder[]): StringOrder[] {
    const byText = new Map<string, StringOrder[]>();
    const placeGet = (order: StringOrder, get: StringStep): void => {
      const isFromAnyString = order.last === undefined && this.#rules.initial === undefined;
      const placed = place(order, get, isFromAnyString);
      if (placed !== undefined) this.#add(byText, get.text, withNextDeadline(this.#steps, placed));
    };
    /** By result, the orders that have an open get with it. */
    const waiting = new Map<string, StringOrder[]>();
    for (const order of orders) {
      const free = order.last && freeGet(order, order.last.step.text, order.last.step.text.length);
      if (free !== undefined) {
        placeGet(order, free);
        continue;
      }
      for (const { f, text } of order.open)
        if (f === 'get' && waiting.get(text)?.at(-1) !== order) pushTo(waiting, text, order);
    }
    for (const [result, starts] of waiting) {
      for (const order of this.#spell(result, starts)) {
        const free = freeGet(order, result, result.length);
        for (const get of free ? [free] : order.open)
          if (get.f === 'get' && get.text === result) placeGet(order, get);
      }
    }
    return [...byText.values()].flat();
  }

  /** The ways in which writes after these orders leave the result. */
  #spell(result: string, orders: readonly StringOrder[]): readonly StringOrder[] {
    /** By the length of the beginning of the result that they leave. */
    const byLength = new Map<number, StringOrder[]>();
    for (const order of orders) {
      const text = order.last?.step.text ?? this.#rules.initial ?? result;
      if (result.startsWith(text)) this.#add(byLength, text.length, order);
      this.#write(order, 'put', result, 0, byLength);
    }
    while (byLength.size > 0) {
      let length = result.length;
      for (const other of byLength.keys()) length = Math.min(length, other);
      const reached = this.#cheapest(byLength.get(length)!);
      if (length === result.length) return reached;
      byLength.delete(length);
      for (const order of reached)
        if (freeGet(order, result, length) === undefined)
          this.#write(order, 'append', result, length, byLength);
    }
    return [];
  }

  #cheapest(orders: StringOrder[]): StringOrder[] {
    const { maxOrders } = this.#rules;
    return orders.length <= maxOrders ? orders : orders.sort((a, b) => a.cost - b.cost).slice(0, maxOrders);
  }

  /** Places each write with this function whose text is at this position of the result. */
  #write(
    order: StringOrder,
    f: string,
    result: string,
    position: number,
    byLength: Map<number, StringOrder[]>,
  ): void {
    this.#credit.spend(order.open.length);
    const isPut = f === 'put';
    const matching = order.open.filter((step) => step.f === f && result.startsWith(step.text, position));
    const isUseful = (step: StringStep): boolean =>
      isPut || !matching.some((other) => isBetter(other, step, order));
    for (const step of matching) {
      const placed = isUseful(step) ? place(order, step, isPut) : undefined;
      if (placed !== undefined) this.#add(byLength, position + step.text.length, placed);
    }
    const cost = order.cost + (isPut ? CRASHED_PUT_COST : CRASHED_APPEND_COST);
    if (cost > this.#rules.maxCost) {
      this.isCutShort = true;
      return;
    }
    for (const { index, steps } of this.#steps.crashedAt(f, result, position)) {
      const uses = order.crashedUses[index]!;
      const step = steps[uses];
      const placed = step !== undefined && isUseful(step) ? place(order, step, isPut) : undefined;
      if (step === undefined || placed === undefined) continue;
      this.#credit.spend(order.crashedUses.length >> 3);
      const crashedUses = order.crashedUses.with(index, uses + 1);
      this.#add(byLength, position + step.text.length, { ...placed, crashedUses, cost });
    }
  }

  #add<Key>(groups: Map<Key, StringOrder[]>, key: Key, order: StringOrder): void {
    const orders = groups.getOrInsertComputed(key, () => []);
    this.#credit.spend(order.open.length + orders.length);
    const same = orders.findIndex((other) => haveSameFuture(order, other));
    if (same === -1) orders.push(order);
    else orders[same] = this.#rules.merge(orders[same]!, order);
  }
}

/** An open get of this beginning of a result that passes no operation. If any continuation is legal, one that starts with it is. */
function freeGet(order: StringOrder, result: string, length: number): StringStep | undefined {
  return order.open.find(
    (step) =>
      step.f === 'get' &&
      step.text.length === length &&
      result.startsWith(step.text) &&
      passesNothing(order, step),
  );
}

/**
 * Whether one of two equal appends need not be tried, because the other completes earlier, has yet to take effect, and passes no
 * operation. They could then change places in every legal order.
 */
function isBetter(append: StringStep, other: StringStep, order: StringOrder): boolean {
  return (
    append.completedAt < other.completedAt &&
    append.text === other.text &&
    append.invokedAt > order.replacesUntil &&
    passesNothing(order, append)
  );
}

function passesNothing({ open }: StringOrder, { invokedAt }: StringStep): boolean {
  return open.every(({ completedAt }) => completedAt > invokedAt);
}
