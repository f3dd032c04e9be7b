// Finds the cheap subsets of some amounts that have a given sum, by branch and bound.

export interface Item {
  /** Not 0. */
  readonly amount: number;
  /** Greater than 0. */
  readonly cost: number;
}

export interface Bound {
  /** Whether subsets that cost this much are wanted. Called once for each step of the search. */
  allows(cost: number): boolean;
}

export class SubsetSums<T extends Item> {
  /** The lowest cost per unit of amount first. */
  readonly #items: readonly T[];
  /** For each item, the index of the previous one with the same amount, or -1. Only the cheapest of equal amounts are chosen. */
  #twins: readonly number[] | undefined;

  /** Sorts the array in place. */
  constructor(items: T[]) {
    this.#items = items.sort((a, b) => a.cost / Math.abs(a.amount) - b.cost / Math.abs(b.amount));
  }

  /** A lower bound: the cost of the sum if items could be split. Infinity if the items from `start` on do not reach it. */
  minCost(sum: number, start = 0): number {
    let cost = 0;
    for (let i = start, rest = sum; rest !== 0; i++) {
      const item = this.#items[i];
      if (item === undefined) return Infinity;
      const share = rest / item.amount;
      if (share < 0) continue;
      if (share <= 1) return cost + share * item.cost;
      cost += item.cost;
      rest -= item.amount;
    }
    return cost;
  }

  /** Visits the subsets with this sum whose cost, added to `baseCost`, is within the bound. */
  visit(sum: number, baseCost: number, bound: Bound, onSubset: (subset: T[], cost: number) => void): void {
    const items = this.#items;
    const twins = (this.#twins ??= twinsOf(items));
    const chosen: number[] = [];
    const extend = (start: number, rest: number, cost: number): void => {
      if (rest === 0)
        onSubset(
          chosen.map((i) => items[i]!),
          cost,
        );
      for (let i = start; i < items.length; i++) {
        const twin = twins[i]!;
        if (twin !== -1 && !chosen.includes(twin)) continue;
        if (!bound.allows(cost + this.minCost(rest, i))) return;
        const item = items[i]!;
        if (!bound.allows(cost + item.cost)) continue;
        chosen.push(i);
        extend(i + 1, rest - item.amount, cost + item.cost);
        chosen.pop();
      }
    };
    extend(0, sum, baseCost);
  }
}

function twinsOf(items: readonly Item[]): number[] {
  const last = new Map<number, number>();
  return items.map(({ amount }, i) => {
    const twin = last.get(amount) ?? -1;
    last.set(amount, i);
    return twin;
  });
}
