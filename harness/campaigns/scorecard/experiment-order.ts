// The order in which a scorecard's experiments run.

import type { Experiment } from './scorecard.ts';

/**
 * Spreads load experiments evenly over the whole scorecard, because a machine's speed drifts over
 * minutes.
 */
export function orderExperiments(experiments: readonly Experiment[]): readonly Experiment[] {
  const isLoad = ({ load }: Experiment) => load !== undefined;
  const parts = [experiments.filter(isLoad), experiments.filter((experiment) => !isLoad(experiment))];
  return parts
    .flatMap((part) => part.map((experiment, i) => ({ experiment, place: (i + 0.5) / part.length })))
    .toSorted((a, b) => a.place - b.place)
    .map(({ experiment }) => experiment);
}
