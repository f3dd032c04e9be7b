// Draws the laps of a store whose calls fail at known rates, and takes them through the decisions of a run and its control run.

import { type Random, Stream } from '../../core/random.ts';
import { lapSize } from '../../facts/lap-size.ts';
import { type CountedCall, type Tally, tallyOfLap } from '../../facts/tally.ts';
import { answerOfControl, isNewError } from '../../verdict/checks/control-evidence.ts';
import { type LapSeries, warmUpOf } from '../../verdict/laps/lap-series.ts';
import { isOpen } from '../../verdict/laps/lost-services.ts';
import { controlSampleOf } from '../../verdict/laps/read-laps.ts';
import { controlLapsFor, doubtsOf, needsAnotherLap, weighLaps } from '../../verdict/laps/weigh-laps.ts';

/** The chance that a call fails, by the node's number from 0. `isOverdue`: the recovery timeout has passed. */
type ErrorRate = (node: number, isOverdue: boolean) => number;

export interface Store {
  readonly before: ErrorRate;
  readonly after: ErrorRate;
  /** By default, its calls fail with words that say nothing about the cause. */
  readonly error?: string;
  /** Its reads never fail. */
  readonly failsOnlyWrites?: boolean;
  /** By default, as many as in a lap. */
  readonly warmUpCalls?: number;
  /** Its test lacks the addition `error-sample`. */
  readonly lacksErrorSample?: boolean;
}

export const steady = (rate: number): Store => ({ before: () => rate, after: () => rate });
export const rising = (from: number, to: number): Store => ({ before: () => from, after: () => to });
export const risingOnOneNode = (from: number, to: number): Store => ({
  before: () => from,
  after: (node) => (node === 0 ? to : from),
});

export const withConflicts = (store: Store): Store => ({
  ...store,
  error: 'the version has changed',
  failsOnlyWrites: true,
});

type Verdict = 'valid' | 'unknown' | 'invalid';

interface DrawnRun {
  readonly verdict: Verdict;
  /** The calls in all closing laps, including the control run. */
  readonly calls: number;
  /** It passed within two laps, and so without a control run or a suspicion. */
  readonly isPrompt: boolean;
}

export type Score = Record<Verdict | 'calls' | 'prompt', number>;

/** Each run has 1 to 5 nodes, 1 to 3 kinds of calls, and 1 to 16 laps before its recovery timeout. */
export function scoreOf(store: Store, runs: number, seed: number): Score {
  const random = Stream.of(seed).fork('laps').source();
  const score = { valid: 0, unknown: 0, invalid: 0, calls: 0, prompt: 0 };
  for (let i = 0; i < runs; i++) {
    const { verdict, calls, isPrompt } = drawRun(store, random);
    score[verdict]++;
    if (isPrompt) score.prompt++;
    score.calls += calls;
  }
  return score;
}

function drawRun(store: Store, random: Random): DrawnRun {
  const {
    before,
    after,
    error = 'busy',
    failsOnlyWrites = false,
    warmUpCalls,
    lacksErrorSample = false,
  } = store;
  const nodes = random.pick([1, 2, 3, 4, 5]);
  const kinds = ['write', 'read', 'cas'].slice(0, random.pick([1, 2, 3]));
  const earlyLaps = random.pick([1, 2, 8, 16]);
  const hasVirtualTime = random.pick([true, false]);
  const size = lapSize({ concurrency: 2 * nodes, rate: 100, environment: hasVirtualTime ? 'sim' : 'local' });
  const drawLap = (rate: ErrorRate, isOverdue: boolean, length = size.calls): readonly CountedCall[] =>
    Array.from({ length }, (_, i) => {
      const call = random.pick(kinds);
      const fails = random.next() < rate(i % nodes, isOverdue) && !(failsOnlyWrites && call === 'read');
      return { client: i % size.clients, node: `n${i % nodes}`, call, error: fails ? error : undefined };
    });

  const warmUp = warmUpOf(drawLap(before, false, warmUpCalls));
  const laps: Tally[] = [];
  for (;;) {
    laps.push(tallyOfLap(drawLap(after, laps.length >= earlyLaps)));
    const sampledLaps = Math.max(0, laps.length - earlyLaps);
    const series: LapSeries = { ...warmUp, lead: [], laps, sampledLaps };
    const weighing = weighLaps([doubtsOf(series)], {
      sampledLaps,
      samplesErrors: !lacksErrorSample,
      isDisturbed: true,
      keepsCrashing: false,
    });
    const sample = { laps: sampledLaps, ms: sampledLaps * size.lengthMs, callsPerLap: size.calls };
    if (needsAnotherLap(weighing, sample, hasVirtualTime)) continue;
    const calls = laps.length * size.calls;
    if (weighing.silences.length > 0) return { verdict: 'invalid', calls, isPrompt: false };
    if (weighing.rises.length === 0) return { verdict: 'valid', calls, isPrompt: laps.length <= 2 };

    const length = controlLapsFor(sampledLaps);
    const controlLaps = Array.from({ length: (lacksErrorSample ? earlyLaps : 0) + length }, () =>
      tallyOfLap(drawLap(before, true)),
    );
    const closing = controlSampleOf({ ...series, laps: controlLaps, sampledLaps: length }, !lacksErrorSample);
    const control = { failures: [], errorShares: {}, calls: { closing, late: [] } };
    const answer = answerOfControl(weighing, control);
    const isUnexplained = answer === 'open' && isNewError(weighing, control);
    const isConvicted = answer === 'worse' || (isUnexplained && !isOpen(weighing));
    const verdict = isConvicted ? 'invalid' : isUnexplained ? 'unknown' : 'valid';
    return { verdict, calls: calls + (earlyLaps + length) * size.calls, isPrompt: false };
  }
}
