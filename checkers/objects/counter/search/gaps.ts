// The gaps between a partial order and its possible next readings, and the changes that can fill them.
//
// Costs guide the search. A change costs more the later it completes, because it is then no longer available to the readings in
// between. A crashed change costs more the older it is, because most take effect soon or never.

import { firstIndex } from '../../../first-index.ts';
import type { SearchCredit } from '../../search-credit.ts';
import type { CounterTimeline, SortedReading, TimedStep } from './counter-timeline.ts';
import type { PartialOrder } from './partial-order.ts';
import { type Item, SubsetSums } from './subset-sums.ts';

export interface Change extends Item {
  readonly step: TimedStep;
}

/** After the changes that complete before the index `cut`, a subset of `changes` must add up to `sum` for the reading to be next. */
export interface Gap {
  readonly from: PartialOrder;
  readonly cut: number;
  readonly reading: TimedStep;
  readonly changes: SubsetSums<Change>;
  readonly sum: number;
  /** Of the order without that subset. */
  readonly hash: number;
  readonly cost: number;
  /** No subset makes the order cheaper than this. */
  readonly minCost: number;
}

export interface CrashedPolicy {
  /** The cost of a crashed change that was just invoked. */
  readonly cost: number;
  /** In typical durations of an operation. */
  readonly maxAge: number;
  readonly maxOffered: number;
}

const CHANGE_COST = 0.2;
const COST_PER_COMPLETION = 0.05;
const MAX_CHARGED_COMPLETIONS = 200;
/** An operation stays open for about this many events per concurrent operation. */
const EVENTS_PER_OPEN_STEP = 3;

/** The gaps of the orders in one layer, which have the same number of readings. */
export class Gaps {
  readonly all: Gap[] = [];
  readonly #timeline: CounterTimeline;
  readonly #policy: CrashedPolicy;
  readonly #credit: SearchCredit;
  readonly #next: SortedReading | undefined;
  /** Costs count from this completion. All orders have placed the steps before it. */
  readonly #origin: number;

  /** `next` is the reading that must come next, if that is known. */
  constructor(
    timeline: CounterTimeline,
    orders: readonly PartialOrder[],
    next: SortedReading | undefined,
    policy: CrashedPolicy,
    credit: SearchCredit,
  ) {
    this.#timeline = timeline;
    this.#policy = policy;
    this.#credit = credit;
    this.#next = next;
    this.#origin = orders.reduce((origin, { due }) => Math.min(origin, due), Infinity);
    for (const order of orders) this.#addGapsOf(order);
  }

  #addGapsOf(from: PartialOrder): void {
    const { completed, open } = this.#timeline;
    const next = this.#next?.reading;
    const maxCount = next?.found ?? Infinity;
    let { count, hash } = from;
    let cost = this.#costOfOrder(from);
    for (let cut = from.due; count <= maxCount; cut++) {
      const due = completed[cut]!;
      if (from.ahead.includes(due)) continue;
      this.#credit.spend(open[cut]!.length);
      let changes: SubsetSums<Change> | undefined;
      for (const reading of open[cut]!) {
        if (reading.found === undefined || (next ?? reading) !== reading || from.ahead.includes(reading))
          continue;
        changes ??= this.#changesAt(from, cut);
        const sum = reading.found - count;
        const minCost = cost + changes.minCost(sum);
        if (minCost !== Infinity)
          this.all.push({ from, cut, reading, changes, sum, hash: hash ^ reading.hash, cost, minCost });
      }
      if (due.found !== undefined) return;
      count += due.amount;
      hash ^= due.hash;
      cost += this.#costOf(due);
    }
  }

  #changesAt(from: PartialOrder, cut: number): SubsetSums<Change> {
    const due = this.#timeline.completed[cut]!;
    const changes = this.#crashedAt(from, cut);
    for (const step of this.#timeline.open[cut]!) {
      const { amount, found } = step;
      // The change that is due is the better one of two equal changes, and the next cut places it.
      const isNeedless = amount === 0 || (due.found === undefined && amount === due.amount);
      if (found === undefined && !isNeedless && !from.ahead.includes(step))
        changes.push({ amount, cost: this.#costOf(step), step });
    }
    this.#credit.spend(4 * changes.length);
    return new SubsetSums(changes);
  }

  /** Each recent crash offers the earliest unused change with its amount. */
  #crashedAt({ crashedUses, crashedSum }: PartialOrder, cut: number): Change[] {
    const { completed, open, crashed, crashedGroups } = this.#timeline;
    const { cost, maxAge, maxOffered } = this.#policy;
    const now = completed[cut]!.completedAt;
    const duration = EVENTS_PER_OPEN_STEP * (open[cut]!.length + 1);
    const room = (this.#next?.maxCrashedSum ?? Infinity) - crashedSum;
    const changes: Change[] = [];
    const begun = firstIndex(crashed.length, (i) => crashed[i]!.invokedAt > now);
    for (let i = begun - 1; i >= 0 && changes.length < maxOffered; i--) {
      const { amount, invokedAt } = crashed[i]!;
      const age = (now - invokedAt) / duration;
      if (age > maxAge) break;
      this.#credit.spend(1);
      if (amount > room) continue;
      const group = crashedGroups.get(amount)!;
      const offered = changes.reduce((count, change) => count + (change.amount === amount ? 1 : 0), 0);
      const step = group.steps[crashedUses[group.index]! + offered];
      if (step !== undefined && step.invokedAt < now)
        changes.push({ amount, cost: cost + Math.log2(Math.max(1, age)), step });
    }
    return changes;
  }

  #costOfOrder({ due, ahead, crashedCost }: PartialOrder): number {
    let cost = crashedCost;
    for (let index = this.#origin; index < due; index++)
      cost += this.#costOf(this.#timeline.completed[index]!);
    for (const step of ahead) cost += this.#costOf(step);
    this.#credit.spend(due - this.#origin);
    return cost;
  }

  #costOf({ index, found }: TimedStep): number {
    if (found !== undefined) return 0;
    return CHANGE_COST + COST_PER_COMPLETION * Math.min(index - this.#origin, MAX_CHARGED_COMPLETIONS);
  }
}
