// Tells the calls that Faultline adds to a test from the test's own load. They never make it miss a threshold.

import { lapValue } from '../../../checkers/faults/liveness.ts';
import { firstIndex } from '../../../checkers/first-index.ts';
import type { History } from '../../../checkers/history/history.ts';
import { displacedKeys, isLaterWriteOnceKey } from '../../../checkers/objects/register/write-once-keys.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { PlanSummary } from '../finished-run.ts';
import { lapSize } from './laps.ts';

export type LapPlan = Partial<
  Pick<PlanSummary, 'lapCalls' | 'concurrency' | 'rate' | 'environment' | 'workload'>
>;

/** Returns whether the call that was invoked at an index of the history belongs to a lap or to the final phase. */
export function lapCallsIn(
  history: History,
  { lapCalls, concurrency, rate, environment = 'sim' }: LapPlan,
): (index: number) => boolean {
  if (lapCalls === undefined || concurrency === undefined || rate === undefined) return () => false;
  const lengthNanos = lapSize({ concurrency, rate, environment }).lengthMs * nanosPerMs;
  const laps: (readonly [from: number, to: number])[] = [];
  for (let index = 0; index < history.length; index++) {
    if (!history.isNemesis(index) || history.type(index) !== 'invoke') continue;
    const [value, completion] = [history.value(index), history.partner(index)];
    if (value === lapValue) laps.push([index, completion === -1 ? Infinity : completion]);
    if (value === 'final' && history.f(index) === 'phase') laps.push([index, Infinity]);
    if (value !== 'main' || history.f(index) !== 'phase') continue;
    const opensAt = history.time(index) - lengthNanos;
    laps.push([firstIndex(index, (each) => history.time(each) >= opensAt), index]);
  }
  return (index) => laps.some(([from, to]) => from <= index && index < to);
}

/** Returns whether a threshold may look at a call at all. Users have set their limits without the keys that are written once. */
export function measuredCallsIn(history: History, { workload }: LapPlan): (index: number) => boolean {
  if (workload !== 'register') return () => true;
  const displaced = displacedKeys(history);
  return (index) => !isLaterWriteOnceKey(history.key(index)) && !displaced.has(history.key(index));
}
