// The kinds of storms. Each class of bugs needs several conditions at once, which independent draws would seldom combine. Pure.

import type { Stream } from '../../core/random.ts';
import type { Conditions } from '../../facts/storm-conditions.ts';

/** Times are in elections. Shares are of the storm's strikes. */
export interface Pattern {
  readonly clients: Conditions['clients'];
  readonly slowdown?: 'delay' | 'slow-disk';
  readonly length: number;
  /** The mean wait for a strike. */
  readonly gap: number;
  /** A node that is cut off gets the time to campaign, and so to show its term and its log. */
  readonly lullShare: number;
  /** The strike lasts until the majority has acknowledged a write. */
  readonly writeShare: number;
  /** A node also crashes, and restarts at once. That costs more CPU time than anything else. */
  readonly rebootShare: number;
}

const usual = { length: 8, gap: 0.3, lullShare: 0.15, writeShare: 0, rebootShare: 0.04 };

/** Each majority must make progress, with a node that is a few entries behind. Its clients try every call during a fault. */
const failovers: Pattern = { ...usual, clients: 'steady', length: 10, lullShare: 0.25, writeShare: 1 };

const others: readonly Pattern[] = [
  // Logs stay equal, so any node can win, and the votes of one election arrive in the next.
  { ...usual, clients: 'idle', slowdown: 'delay', length: 14, gap: 0.06, lullShare: 0 },
  // Many messages are on their way, so leaders repeat them.
  { ...usual, clients: 'steady', slowdown: 'delay', gap: 0.5, writeShare: 0.2 },
  // Crashes and messages meet a sync that is in progress.
  { ...usual, clients: 'bursts', slowdown: 'slow-disk', length: 10, writeShare: 0.2, rebootShare: 0.25 },
  // Leaders are deposed with many uncommitted entries.
  { ...usual, clients: 'bursts', length: 10, gap: 0.2, writeShare: 0.4 },
  // No write brings a new leader up to date, or leaves a candidate behind.
  { ...usual, clients: 'reads', length: 6, gap: 0.2, lullShare: 0.7 },
];

/** Each round of storms begins with failovers, and has every other pattern once. */
export function patternOf(stream: Stream, number: number): Pattern {
  const roundLength = others.length + 1;
  const round = stream.fork('patterns').fork(Math.floor(number / roundLength));
  return [failovers, ...round.source().shuffle(others)][number % roundLength] ?? failovers;
}
