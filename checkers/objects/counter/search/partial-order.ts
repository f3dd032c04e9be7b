// The beginning of a legal order of a counter's operations, up to one of its readings.

import type { CounterTimeline, TimedStep } from './counter-timeline.ts';

export interface PartialOrder {
  readonly count: number;
  /** The index of the first completion whose step is not placed. */
  readonly due: number;
  /** The placed steps that complete later. */
  readonly ahead: readonly TimedStep[];
  /** How many changes of each crashed group are placed, their sum, and what the search charged for them. */
  readonly crashedUses: readonly number[];
  readonly crashedSum: number;
  readonly crashedCost: number;
  /** Of the placed steps. */
  readonly hash: number;
  /** Undefined in the empty order. */
  readonly last: Extension | undefined;
}

/** Places the changes that complete before the index `cut`, some changes that are open there, and then one reading. */
export interface Extension {
  readonly from: PartialOrder;
  readonly cut: number;
  readonly changes: readonly { readonly step: TimedStep; readonly cost: number }[];
  readonly reading: TimedStep;
  readonly crashedSum: number;
  readonly hash: number;
  readonly cost: number;
}

export function emptyOrder({ initial, crashedGroups }: CounterTimeline): PartialOrder {
  const crashedUses = Array.from(crashedGroups, () => 0);
  return {
    count: initial,
    due: 0,
    ahead: [],
    crashedUses,
    crashedSum: 0,
    crashedCost: 0,
    hash: 0,
    last: undefined,
  };
}

export function extend({ completed, crashedGroups }: CounterTimeline, last: Extension): PartialOrder {
  const { from, reading, crashedSum, hash } = last;
  let { crashedUses, crashedCost } = from;
  const placed = [...from.ahead, reading];
  for (const { step, cost } of last.changes) {
    if (step.index !== -1) {
      placed.push(step);
      continue;
    }
    const { index } = crashedGroups.get(step.amount)!;
    crashedUses = crashedUses.with(index, crashedUses[index]! + 1);
    crashedCost += cost;
  }
  let due = last.cut;
  while (placed.includes(completed[due]!)) due++;
  const ahead = placed.filter(({ index }) => index > due);
  return {
    count: reading.found! + reading.amount,
    due,
    ahead,
    crashedUses,
    crashedSum,
    crashedCost,
    hash,
    last,
  };
}

/** The rows of an order that has all readings, followed by the remaining completed changes. */
export function rowsOf({ completed }: CounterTimeline, order: PartialOrder): number[] {
  const extensions: Extension[] = [];
  for (let { last } = order; last !== undefined; last = last.from.last) extensions.push(last);
  const rows: number[] = [];
  const isPlaced = new Uint8Array(completed.length);
  const place = ({ row, index }: TimedStep): void => {
    if (index === -1 || isPlaced[index]!++ === 0) rows.push(row);
  };
  for (const { from, cut, changes, reading } of extensions.reverse()) {
    for (let index = from.due; index < cut; index++) place(completed[index]!);
    for (const { step } of changes) place(step);
    place(reading);
  }
  for (const step of completed.slice(order.due)) place(step);
  return rows;
}
