// How often a system refuses each kind of call without faults, and how long it takes to answer.

import type { UsualCalls } from '../../facts/recorded-facts.ts';
import { kindOfCall } from '../record/ended-calls.ts';
import { ofServingNodes } from './losses.ts';
import { type CountedCall, isAnswered } from './read-laps.ts';
import { slowestMedian } from './slowdowns.ts';

const isRefused = ({ ending }: CountedCall): boolean => ending === 'refusal';

/** For the calls of a warm-up, or for the last laps of a control run. */
export function measureUsualCalls(calls: readonly CountedCall[]): UsualCalls {
  // If a system refuses any call, a small sample may have missed two refusals of each kind.
  const missed = ofServingNodes(calls).some(isRefused) ? 2 : 0;
  const entries = [...Map.groupBy(calls, kindOfCall)].map(([kind, own]) => {
    const sample = typicalCalls(own);
    const refusedShare = (sample.filter(isRefused).length + missed) / (sample.length + missed);
    const median = slowestMedian(own);
    return [kind, { refusedShare, ...(median && { medianMs: median.ms }) }] as const;
  });
  return Object.fromEntries(entries);
}

function typicalCalls(calls: readonly CountedCall[]): readonly CountedCall[] {
  const served = calls.some(isAnswered) ? ofServingNodes(calls) : calls;
  // Bursts cause more conflicts than other calls do.
  const lap = served.filter(({ isInLap }) => isInLap);
  return lap.length > 0 ? lap : served;
}
