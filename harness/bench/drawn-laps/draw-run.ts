// Draws the laps of a store whose calls fail at known rates, and takes them through the decisions of a run and its control run.

import { History } from '../../../checkers/history/history.ts';
import { type Random, Stream } from '../../core/random.ts';
import { isSampleComplete, lapSize } from '../../facts/lap-size.ts';
import { frequentErrors, frequentRefusals, isProven, type Loss } from '../../verdict/laps/losses.ts';
import { laterHalf } from '../../verdict/laps/pending.ts';
import type { CountedCall } from '../../verdict/laps/read-laps.ts';
import { isClearlyOver, maxRefusedShare } from '../../verdict/laps/shares.ts';
import { silentServices } from '../../verdict/laps/silences.ts';
import { measureUsualCalls } from '../../verdict/laps/usual-calls.ts';
import { kindOfCall } from '../../verdict/record/ended-calls.ts';
import { judgedRun } from '../../verdict/record/judged-run.ts';

/** The chance that a call fails, by the node's number from 0. `isOverdue`: the recovery timeout has passed. */
type ErrorRate = (node: number, isOverdue: boolean) => number;

export interface Store {
  readonly before: ErrorRate;
  readonly after: ErrorRate;
  /** By default, its calls fail with an undeclared error. */
  readonly ending?: 'refusal';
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
  ending: 'refusal',
  failsOnlyWrites: true,
});

type Verdict = 'valid' | 'invalid';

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
  const score = { valid: 0, invalid: 0, calls: 0, prompt: 0 };
  for (let i = 0; i < runs; i++) {
    const { verdict, calls, isPrompt } = drawRun(store, random);
    score[verdict]++;
    if (isPrompt) score.prompt++;
    score.calls += calls;
  }
  return score;
}

const run = judgedRun({ nodes: [], faults: [], environment: 'sim' }, History.of([]), { exits: [] }, false);

const answer = {
  index: 0,
  time: 0,
  nanos: 0,
  process: 0,
  type: 'ok',
  isReadOnly: false,
  isInLap: true,
} as const;

function drawRun(store: Store, random: Random): DrawnRun {
  const { before, after, ending = 'error', failsOnlyWrites = false, warmUpCalls } = store;
  const nodes = random.pick([1, 2, 3, 4, 5]);
  const kinds = ['write', 'read', 'cas'].slice(0, random.pick([1, 2, 3]));
  const earlyLaps = random.pick([1, 2, 8, 16]);
  const hasVirtualTime = random.pick([true, false]);
  const size = lapSize({ concurrency: 2 * nodes, rate: 100, environment: hasVirtualTime ? 'sim' : 'local' });
  const drawLap = (rate: ErrorRate, isOverdue: boolean, length = size.calls): readonly CountedCall[] =>
    Array.from({ length }, (_, i) => {
      const call = random.pick(kinds);
      const fails = random.next() < rate(i % nodes, isOverdue) && !(failsOnlyWrites && call === 'read');
      const node = `n${i % nodes}`;
      return { ...answer, node, triedLast: node, f: call, ending: fails ? ending : 'answer' };
    });

  const warmUp = drawLap(before, false, warmUpCalls);
  const lossesIn = (calls: readonly CountedCall[]): readonly Loss[] => [
    ...silentServices(calls, warmUp),
    ...frequentErrors(calls, run),
    ...frequentRefusals(calls, measureUsualCalls(warmUp, calls), run),
  ];
  const laps: (readonly CountedCall[])[] = [];
  let sampledLaps = 0;
  while (!isSampleComplete(sampledLaps * size.calls, sampledLaps * size.lengthMs, hasVirtualTime)) {
    const isOverdue = laps.length >= earlyLaps;
    laps.push(drawLap(after, isOverdue));
    if (isOverdue) sampledLaps++;
    if (lossesIn(laterHalf(laps).flat()).length === 0)
      return { verdict: 'valid', calls: laps.length * size.calls, isPrompt: laps.length <= 2 };
  }

  const calls = laps.length * size.calls;
  const lost = lossesIn(laps.slice(earlyLaps).flat()).filter(isProven);
  if (lost.length === 0 || ending === 'error')
    return { verdict: lost.length === 0 ? 'valid' : 'invalid', calls, isPrompt: false };
  const control = measureUsualCalls(drawLap(before, true, sampledLaps * size.calls));
  const stands = lost.some((loss) =>
    isClearlyOver(loss, maxRefusedShare(control[kindOfCall(loss.example)]?.refusedShare)),
  );
  return { verdict: stands ? 'invalid' : 'valid', calls: 2 * calls, isPrompt: false };
}
