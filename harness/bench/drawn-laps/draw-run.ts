// Draws the laps of a store whose calls fail at known rates, and takes them through the decisions of a run and its control run.

import { type Random, Stream } from '../../core/random.ts';
import { lapSize } from '../../facts/lap-size.ts';
import { type CountedCall, servedTallyOf } from '../../facts/tally.ts';
import { isSampleComplete, laterHalf, shortfallOf } from '../../verdict/laps/compare-laps.ts';
import { compareRise } from '../../verdict/laps/control.ts';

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
  const { before, after, error = 'busy', failsOnlyWrites = false, warmUpCalls } = store;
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

  const baseline = {
    warmUp: drawLap(before, false, warmUpCalls),
    roles: [Array.from({ length: nodes }, (_, i) => `n${i}`)],
    knownErrors: [],
    isDisturbed: true,
  };
  const laps: (readonly CountedCall[])[] = [];
  let sampledLaps = 0;
  while (!isSampleComplete(sampledLaps * size.calls, sampledLaps * size.lengthMs, hasVirtualTime)) {
    const isOverdue = laps.length >= earlyLaps;
    laps.push(drawLap(after, isOverdue));
    if (isOverdue) sampledLaps++;
    const { silent, rises } = shortfallOf(laterHalf(laps).flat(), baseline);
    if (silent.length + rises.length === 0)
      return { verdict: 'valid', calls: laps.length * size.calls, isPrompt: laps.length <= 2 };
  }

  const calls = laps.length * size.calls;
  const { silent, rises } = shortfallOf(laps.slice(earlyLaps).flat(), baseline);
  if (silent.length > 0) return { verdict: 'invalid', calls, isPrompt: false };
  if (rises.length === 0) return { verdict: 'valid', calls, isPrompt: false };
  const control = servedTallyOf(drawLap(before, true, sampledLaps * size.calls));
  const answers = rises.map((rise) => compareRise(rise, control)?.answer);
  const verdict = answers.includes(undefined) ? 'invalid' : answers.includes('unclear') ? 'unknown' : 'valid';
  return { verdict, calls: 2 * calls, isPrompt: false };
}
