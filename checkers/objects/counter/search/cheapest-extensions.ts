// Fills the gaps of one layer, with a rising limit on the cost, until there are enough extensions.

import type { Change, Gap } from './gaps.ts';
import type { Extension } from './partial-order.ts';
import type { Bound } from './subset-sums.ts';

export interface Beam {
  /** The number of orders in a layer. */
  readonly width: number;
  /** No order is looked for that costs this much more than the cheapest. */
  readonly costRange: number;
}

const MAX_STEPS_PER_ORDER = 8000;
const STEPS_PER_EXTENSION = 10;
const COST_STEP_GROWTH = 1.5;
/** Added for each cheaper order with the same sum of crashed changes. A wrong sum shows only later, so the beam keeps several. */
const SAME_CRASHED_SUM_COST = 3;

export class CheapestExtensions implements Bound {
  /** The work done, as the number of subsets tried. */
  steps = 0;
  readonly #beam: Beam;
  readonly #maxCrashedSum: number;
  /** By hash. */
  readonly #found = new Map<number, Extension>();
  #cheapest = Infinity;
  #maxCost = 0;
  /** The lowest cost that was over the limit. */
  #minRejected = Infinity;

  constructor(beam: Beam, maxCrashedSum: number) {
    this.#beam = beam;
    this.#maxCrashedSum = maxCrashedSum;
  }

  /** At most as many as the beam is wide, the best first. Sorts the gaps in place. */
  find(gaps: Gap[]): Extension[] {
    const { width, costRange } = this.#beam;
    gaps.sort((a, b) => a.minCost - b.minCost);
    let start = gaps[0]?.minCost ?? Infinity;
    for (let step = 1; start !== Infinity; step *= COST_STEP_GROWTH) {
      this.#maxCost = start + step;
      this.#minRejected = Infinity;
      for (const gap of gaps) {
        if (!this.allows(gap.minCost)) break;
        gap.changes.visit(gap.sum, gap.cost, this, (changes, cost) => this.#add(gap, changes, cost));
      }
      if (this.#found.size >= width || this.#maxCost >= this.#cheapest + costRange) break;
      start = this.#minRejected;
    }
    return this.#varied().slice(0, width);
  }

  allows(cost: number): boolean {
    if (++this.steps > MAX_STEPS_PER_ORDER * this.#beam.width) {
      this.#minRejected = Infinity;
      return false;
    }
    if (cost <= this.#maxCost) return true;
    this.#minRejected = Math.min(this.#minRejected, cost);
    return false;
  }

  #add(gap: Gap, changes: readonly Change[], cost: number): void {
    const { from, cut, reading } = gap;
    let { hash } = gap;
    let { crashedSum } = from;
    for (const { step } of changes) {
      if (step.index === -1) crashedSum += step.amount;
      hash ^= step.hash;
    }
    this.steps += STEPS_PER_EXTENSION;
    if (crashedSum > this.#maxCrashedSum || (this.#found.get(hash)?.cost ?? Infinity) <= cost) return;
    this.#found.set(hash, { from, cut, changes, reading, crashedSum, hash, cost });
    this.#cheapest = Math.min(this.#cheapest, cost);
    if (this.#found.size >= 4 * this.#beam.width) this.#dropCostlierHalf();
  }

  #dropCostlierHalf(): void {
    const sorted = this.#sorted();
    for (const { hash } of sorted.splice(sorted.length / 2)) this.#found.delete(hash);
    this.#maxCost = sorted.at(-1)!.cost;
  }

  #sorted(): Extension[] {
    return [...this.#found.values()].sort((a, b) => a.cost - b.cost);
  }

  #varied(): Extension[] {
    const sorted = this.#sorted();
    if (sorted.length <= this.#beam.width) return sorted;
    const counts = new Map<number, number>();
    const ranked = sorted.map((extension) => {
      const cheaper = counts.get(extension.crashedSum) ?? 0;
      counts.set(extension.crashedSum, cheaper + 1);
      return { extension, rank: extension.cost + SAME_CRASHED_SUM_COST * cheaper };
    });
    return ranked.sort((a, b) => a.rank - b.rank).map(({ extension }) => extension);
  }
}
