// Draws the laps of a store whose calls fail at known rates, and takes them through the decisions of a run and its control run.

import { type Random, Stream } from '../../core/random.ts';
import { type LapSeries, warmUpOf } from '../../run/liveness/lap-series.ts';
import { lapSize } from '../../run/liveness/laps.ts';
import { isOpen } from '../../run/liveness/lost-services.ts';
import { controlSampleOf } from '../../run/liveness/read-laps.ts';
import { type CountedCall, type Tally, tallyOfLap } from '../../run/liveness/tally.ts';
import { controlLapsFor, needsAnotherLap, weighLaps } from '../../run/liveness/weigh-laps.ts';
import { answerOfControl, isNewError } from '../../run/verdict/control-evidence.ts';

/** The chance that a call fails, by the node's number from 0. `isOverdue`: the recovery timeout has passed. */
type ErrorRate = (node: number, isOverdue: boolean) => number;

export interface Store {
  readonly before: ErrorRate;
  readonly after: ErrorRate;
  /** Its test lacks the addition `error-sample`. */
  readonly isUnpinned?: boolean;
}

export const steady = (rate: number): Store => ({ before: () => rate, after: () => rate });
export const rising = (from: number, to: number): Store => ({ before: () => from, after: () => to });
export const risingOnOneNode = (from: number, to: number): Store => ({
  before: () => from,
  after: (node) => (node === 0 ? to : from),
});

type Verdict = 'valid' | 'unknown' | 'invalid';

/** `calls` counts the calls in all closing laps, including the control run. */
export type Score = Record<Verdict | 'calls', number>;

/** Each run has 1 to 5 nodes, 1 to 3 kinds of calls, a warm-up of one lap, and 1 to 16 laps before its recovery timeout. */
export function scoreOf(store: Store, runs: number, seed: number): Score {
  const random = Stream.of(seed).fork('laps').source();
  const score = { valid: 0, unknown: 0, invalid: 0, calls: 0 };
  for (let i = 0; i < runs; i++) {
    const { verdict, calls } = drawRun(store, random);
    score[verdict]++;
    score.calls += calls;
  }
  return score;
}

function drawRun(
  { before, after, isUnpinned = false }: Store,
  random: Random,
): { verdict: Verdict; calls: number } {
  const nodes = random.pick([1, 2, 3, 4, 5]);
  const kinds = ['write', 'read', 'cas'].slice(0, random.pick([1, 2, 3]));
  const earlyLaps = random.pick([1, 2, 8, 16]);
  const hasVirtualTime = random.pick([true, false]);
  const size = lapSize({ concurrency: 2 * nodes, rate: 100, environment: hasVirtualTime ? 'sim' : 'local' });
  const drawLap = (rate: ErrorRate, isOverdue: boolean): readonly CountedCall[] =>
    Array.from({ length: size.calls }, (_, i) => ({
      client: i % size.clients,
      node: `n${i % nodes}`,
      call: random.pick(kinds),
      error: random.next() < rate(i % nodes, isOverdue) ? 'busy' : undefined,
    }));

  const warmUp = warmUpOf(drawLap(before, false));
  const laps: Tally[] = [];
  for (;;) {
    laps.push(tallyOfLap(drawLap(after, laps.length >= earlyLaps)));
    const sampledLaps = Math.max(0, laps.length - earlyLaps);
    const series: LapSeries = { ...warmUp, lead: [], laps, sampledLaps };
    const weighing = weighLaps([series], {
      hasVirtualTime,
      samplesErrors: !isUnpinned,
      isDisturbed: true,
      keepsCrashing: false,
    });
    const sample = { laps: sampledLaps, ms: sampledLaps * size.lengthMs, callsPerLap: size.calls };
    if (needsAnotherLap(weighing, sample, hasVirtualTime)) continue;
    const calls = laps.length * size.calls;
    if (weighing.silences.length > 0) return { verdict: 'invalid', calls };
    if (weighing.rises.length === 0) return { verdict: 'valid', calls };

    const length = controlLapsFor(sampledLaps);
    const controlLaps = Array.from({ length: (isUnpinned ? earlyLaps : 0) + length }, () =>
      tallyOfLap(drawLap(before, true)),
    );
    const closing = controlSampleOf({ ...series, laps: controlLaps, sampledLaps: length }, !isUnpinned);
    const control = { failures: [], errorShares: {}, calls: { closing, late: [] } };
    const answer = answerOfControl(weighing, control);
    const isUnexplained = answer === 'open' && isNewError(weighing, control);
    const isConvicted = answer === 'worse' || (isUnexplained && !isOpen(weighing));
    const verdict = isConvicted ? 'invalid' : isUnexplained ? 'unknown' : 'valid';
    return { verdict, calls: calls + (earlyLaps + length) * size.calls };
  }
}
