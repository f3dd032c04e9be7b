// How often a system refuses each kind of call without faults, and how long it takes to answer.

import type { UsualCalls } from '../../facts/recorded-facts.ts';
import { kindOfCall } from '../record/ended-calls.ts';
import { ofServingNodes, servicesIn } from './losses.ts';
import { type CountedCall } from './read-laps.ts';
import { slowestMedian } from './slowdowns.ts';

const isRefused = ({ ending }: CountedCall): boolean => ending === 'refusal';

/** For the calls of a warm-up, which `later` calls are compared with, or for the last laps of a control run. */
export function measureUsualCalls(
  calls: readonly CountedCall[],
  later: readonly CountedCall[] = [],
): UsualCalls {
  const [before, now] = [servicesIn(calls), servicesIn(later)];
  // A node that answers only later was a standby if another has stopped. Otherwise, its few calls were refused by chance.
  const serving = before.isSubsetOf(now) ? now : before;
  // If a system refuses any call, a small sample may have missed two refusals of each kind.
  const missed = ofServingNodes(calls, serving).some(isRefused) ? 2 : 0;
  const entries = [...Map.groupBy(calls, kindOfCall)].map(([kind, own]) => {
    const sample = typicalCalls(own, serving);
    const refusedShare = (sample.filter(isRefused).length + missed) / (sample.length + missed);
    const median = slowestMedian(own);
    return [kind, { refusedShare, ...(median && { medianMs: median.ms }) }] as const;
  });
  return Object.fromEntries(entries);
}

function typicalCalls(calls: readonly CountedCall[], serving: ReadonlySet<string>): readonly CountedCall[] {
  const served = ofServingNodes(calls, serving);
  // Bursts cause more conflicts than other calls do.
  const lap = served.filter(({ isInLap }) => isInLap);
  return [lap, served].find(({ length }) => length > 0) ?? calls;
}
