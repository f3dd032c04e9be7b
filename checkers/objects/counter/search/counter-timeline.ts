// A counter's operations as the search needs them. A *reading* is an operation that found a count: a read, or a change that
// returned one.

import type { Effort } from '../../../linearizability/search/effort.ts';
import { randomNumbers } from '../../../random-numbers.ts';
import { byCompletion, type CounterStep } from '../counter-steps.ts';

export interface TimedStep extends CounterStep {
  /** Its place in the order of completions; -1 if it crashed. */
  index: number;
  /** A random number. Sets of steps are compared by the exclusive or of these. */
  readonly hash: number;
}

/** The crashed changes with one amount. The earliest can replace any other, so they are used in order of invocation. */
export interface CrashedGroup {
  readonly index: number;
  readonly steps: readonly TimedStep[];
}

/** A reading of a counter that only grows. */
export interface SortedReading {
  readonly reading: TimedStep;
  /** A crashed change stays in effect, so their sum must leave room for the completed changes in all later readings. */
  maxCrashedSum: number;
}

export interface CounterTimeline {
  readonly initial: number;
  /** In order of completion. */
  readonly completed: readonly TimedStep[];
  /** For each completion, the completed steps that are open just before it, in order of completion. */
  readonly open: readonly (readonly TimedStep[])[];
  /** In order of invocation. */
  readonly crashed: readonly TimedStep[];
  /** By amount. */
  readonly crashedGroups: ReadonlyMap<number, CrashedGroup>;
  readonly readingCount: number;
  /** If the counter only grows, its counts show the order of the readings. */
  readonly sortedReadings: readonly SortedReading[] | undefined;
}

const MAX_OPEN_STEPS = 256;
const BYTES_PER_STEP = 300;
const BYTES_PER_OPEN_STEP = 8;

/** Undefined if too many operations are concurrent. A counter that only falls is mirrored, so that it grows. */
export function counterTimeline(
  recorded: readonly CounterStep[],
  initial: number,
  effort: Effort,
): CounterTimeline | undefined {
  effort.allocate(recorded.length * BYTES_PER_STEP);
  const sign = recorded.some(({ amount }) => amount > 0) ? 1 : -1;
  const steps = timedSteps(recorded, sign);
  const completed = byCompletion(steps);
  for (const [index, step] of completed.entries()) step.index = index;
  const open = openSteps(steps, completed, effort);
  if (open === undefined) return undefined;
  const crashed = steps.filter(({ index, amount }) => index === -1 && amount !== 0);
  const groups = [...Map.groupBy(crashed, ({ amount }) => amount)];
  const readings = completed.filter(({ found }) => found !== undefined);
  const onlyGrows = steps.every(({ amount }) => amount >= 0);
  return {
    initial: sign * initial,
    completed,
    open,
    crashed,
    crashedGroups: new Map(groups.map(([amount, group], index) => [amount, { index, steps: group }])),
    readingCount: readings.length,
    sortedReadings: onlyGrows ? sortReadings(readings, completed, sign * initial) : undefined,
  };
}

function timedSteps(steps: readonly CounterStep[], sign: number): TimedStep[] {
  const random = randomNumbers(1);
  return steps.map(({ row, invokedAt, completedAt, amount, found }) => ({
    row,
    invokedAt,
    completedAt,
    amount: sign * amount,
    found: found === undefined ? undefined : sign * found,
    index: -1,
    hash: Math.floor(random() * 2 ** 30),
  }));
}

function openSteps(
  steps: readonly TimedStep[],
  completed: readonly TimedStep[],
  effort: Effort,
): TimedStep[][] | undefined {
  const all: TimedStep[][] = [];
  const open: TimedStep[] = [];
  let next = 0;
  for (const { completedAt } of completed) {
    for (; next < steps.length && steps[next]!.invokedAt < completedAt; next++) {
      const step = steps[next]!;
      if (step.index !== -1) open.splice(open.findLastIndex(({ index }) => index < step.index) + 1, 0, step);
      if (open.length > MAX_OPEN_STEPS) return undefined;
    }
    effort.allocate(open.length * BYTES_PER_OPEN_STEP);
    effort.spend(1);
    all.push(open.slice());
    open.shift();
  }
  return all;
}

function sortReadings(
  readings: readonly TimedStep[],
  completed: readonly TimedStep[],
  initial: number,
): SortedReading[] {
  let certainCount = initial;
  let next = 0;
  const sorted = readings
    .toSorted((a, b) => a.found! - b.found! || a.amount - b.amount)
    .map((reading) => {
      while (completed[next]!.completedAt < reading.invokedAt) certainCount += completed[next++]!.amount;
      return { reading, maxCrashedSum: reading.found! - certainCount };
    });
  for (let i = sorted.length - 2; i >= 0; i--)
    sorted[i]!.maxCrashedSum = Math.min(sorted[i]!.maxCrashedSum, sorted[i + 1]!.maxCrashedSum);
  return sorted;
}
