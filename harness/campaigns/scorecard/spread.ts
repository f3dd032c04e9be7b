// Estimates the range in which another run's median would fall, from the number and spread of the values.

import { medianOf, type Unit } from './measured-values.ts';

export interface Range {
  readonly min: number;
  readonly max: number;
}

/** Student's t for 95 % with 1, 2, … degrees of freedom. */
const studentT = [12.71, 4.3, 3.18, 2.78, 2.57, 2.45, 2.36, 2.31, 2.26, 2.23];
/** A median's standard error is about a fifth larger than a mean's. */
const MEDIAN_ERROR_FACTOR = 1.2;
/** A few values can agree by chance, so the default spread is weighted like this many extra values. */
const PRIOR_WEIGHT = 4;

export interface BaselineSpread {
  /** Standard deviation of the logarithms of the values. */
  readonly scatter: number;
  /** The spread between whole runs on a real machine, where other processes and the hardware change the speed. */
  readonly betweenRuns: number;
  /** Smaller values are raised to this floor, so that they compare as equal. */
  readonly smallest: number;
}

const defaultSpreads: Readonly<Record<Unit, BaselineSpread>> = {
  ms: { scatter: 0.25, betweenRuns: 0, smallest: 10 },
  ratio: { scatter: 0.1, betweenRuns: 0.05, smallest: 0.01 },
  'per second': { scatter: 0.1, betweenRuns: 0.1, smallest: 1 },
};

/**
 * The 95 % prediction interval for another run's median. `values` must not be empty, and
 * `otherCount` is the number of values in the other run.
 */
export function medianRange(
  values: readonly number[],
  unit: Unit | BaselineSpread,
  isSimulated = false,
  otherCount = values.length,
): Range {
  const { scatter, betweenRuns, smallest } = typeof unit === 'string' ? defaultSpreads[unit] : unit;
  const logarithms = values.map((value) => Math.log(Math.max(value, smallest)));
  const mean = logarithms.reduce((sum, each) => sum + each, 0) / values.length;
  const squares = logarithms.reduce((sum, each) => sum + (each - mean) ** 2, 0);
  const degreesOfFreedom = values.length - 1 + PRIOR_WEIGHT;
  const variance = (squares + PRIOR_WEIGHT * scatter ** 2) / degreesOfFreedom;
  const t = studentT[Math.min(degreesOfFreedom, studentT.length) - 1] ?? 0;
  const differenceVariance = MEDIAN_ERROR_FACTOR ** 2 * variance * (1 / values.length + 1 / otherCount);
  const factor = Math.exp(t * Math.sqrt(differenceVariance + (isSimulated ? 0 : 2 * betweenRuns ** 2)));
  const median = medianOf(values);
  // If the values are bimodal, the median can fall in either mode.
  return {
    min: Math.min(...values, rounded(median / factor)),
    max: Math.max(...values, rounded(median * factor)),
  };
}

function rounded(value: number): number {
  return Number(value.toPrecision(3));
}
