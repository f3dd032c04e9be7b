// The measures that a trend tracks besides the verdict. Lower is better for all of them.

import { shareText } from '../../../reports/model/operations/run-facts.ts';
import { msText } from '../../campaigns/scorecard/measured-values.ts';
import type { BaselineSpread } from '../../campaigns/scorecard/spread.ts';
import type { TestedRun } from './tested-runs.ts';

export interface Measure {
  readonly title: string;
  /** The run's value; undefined if it was not measured. */
  readonly of: (run: TestedRun) => number | undefined;
  readonly text: (value: number) => string;
  /** The spread between runs of one version, caused by fault timing and varying machine speed. */
  readonly spread: BaselineSpread;
}

export const measures: readonly Measure[] = [
  {
    title: 'Unanswered operations',
    of: ({ availability: { answered } }) => (answered === undefined ? undefined : 1 - answered),
    text: (fraction) => shareText(fraction, 1),
    spread: { scatter: 0.5, betweenRuns: 0.2, smallest: 0.02 },
  },
  {
    title: 'Longest recovery after a fault',
    of: ({ availability }) => availability.longestRecoveryMs,
    text: msText,
    spread: { scatter: 0.7, betweenRuns: 0.2, smallest: 100 },
  },
  {
    title: 'Median latency',
    of: ({ latencyMs }) => latencyMs?.p50,
    text: msText,
    spread: { scatter: 0.15, betweenRuns: 0.15, smallest: 0.1 },
  },
  {
    title: 'p99 latency',
    of: ({ latencyMs }) => latencyMs?.p99,
    text: msText,
    spread: { scatter: 0.4, betweenRuns: 0.2, smallest: 1 },
  },
];
