// Estimates the range in which another run's median would fall, from the number and spread of the values. Pure.

import { medianOf, type Unit } from './measured-values.ts';

export interface Range {
  readonly least: number;
  readonly most: number;
}

/** Student's t for 95 % with 1, 2, … degrees of freedom. */
const student = [12.71, 4.3, 3.18, 2.78, 2.57, 2.45, 2.36, 2.31, 2.26, 2.23];
/** A median scatters by a fifth more than a mean. */
const OF_MEDIAN = 1.2;
/** A few values can agree by chance, so the default spread is weighted like this many extra values. */
const DEFAULT_COUNTS = 4;

export interface BaselineSpread {
  /** Standard deviation of the logarithms of the values. */
  readonly scatter: number;
  /** The spread between whole runs on a real machine, where other processes and the hardware change the speed. */
  readonly betweenRuns: number;
  /** Smaller values are as good as equal. */
  readonly smallest: number;
}

const defaultSpreads: Readonly<Record<Unit, BaselineSpread>> = {
  ms: { scatter: 0.25, betweenRuns: 0, smallest: 10 },
  ratio: { scatter: 0.1, betweenRuns: 0.05, smallest: 0.01 },
  'per second': { scatter: 0.1, betweenRuns: 0.1, smallest: 1 },
};

/**
 * Another run is expected to find the median in this range, with a probability of 95 %. There has to be a value. `further`: the number of
 * values that the other run has.
 */
export function medianRange(
  values: readonly number[],
  unit: Unit | BaselineSpread,
  isSimulated = false,
  further = values.length,
): Range {
  const { scatter, betweenRuns, smallest } = typeof unit === 'string' ? defaultSpreads[unit] : unit;
  const logarithms = values.map((value) => Math.log(Math.max(value, smallest)));
  const mean = logarithms.reduce((sum, each) => sum + each, 0) / values.length;
  const squares = logarithms.reduce((sum, each) => sum + (each - mean) ** 2, 0);
  const freedom = values.length - 1 + DEFAULT_COUNTS;
  const variance = (squares + DEFAULT_COUNTS * scatter ** 2) / freedom;
  const t = student[Math.min(freedom, student.length) - 1] ?? 0;
  const ofMedians = OF_MEDIAN ** 2 * variance * (1 / values.length + 1 / further);
  const factor = Math.exp(t * Math.sqrt(ofMedians + (isSimulated ? 0 : 2 * betweenRuns ** 2)));
  const median = medianOf(values);
  // The median of values that form two groups can be in either.
  return {
    least: Math.min(...values, rounded(median / factor)),
    most: Math.max(...values, rounded(median * factor)),
  };
}

function rounded(value: number): number {
  return Number(value.toPrecision(3));
}
