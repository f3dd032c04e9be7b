// The calls that the thresholds of a test without a pin count. Stored runs have no marks, so the laps are found by their times.

import { lapValue } from '../../../checkers/faults/liveness.ts';
import { firstIndex } from '../../../checkers/first-index.ts';
import type { History } from '../../../checkers/history/history.ts';
import { isDeletableKey } from '../../../checkers/objects/register/deleted-keys.ts';
import { isLaterWriteOnceKey } from '../../../checkers/objects/register/write-once-keys.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { lapSize } from '../../facts/lap-size.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import { displacedKeys } from './displaced-keys.ts';

export type LapPlan = Partial<
  Pick<
    PlanSummary,
    'lapCalls' | 'concurrency' | 'rate' | 'environment' | 'workload' | 'turnedOff' | 'additions' | 'config'
  >
>;

/** Returns whether the call that was invoked at an index of the history belongs to a lap or to the final phase. */
function lapCallsIn(
  history: History,
  { lapCalls, concurrency, rate, turnedOff, environment = 'sim' }: LapPlan,
): (index: number) => boolean {
  if (lapCalls === undefined || concurrency === undefined || rate === undefined) return () => false;
  const lengthNanos = lapSize({ concurrency, rate, environment }).lengthMs * nanosPerMs;
  const laps: (readonly [from: number, to: number])[] = [];
  for (let index = 0; index < history.length; index++) {
    if (!history.isNemesis(index) || history.type(index) !== 'invoke') continue;
    const [value, completion] = [history.value(index), history.partner(index)];
    if (value === lapValue) laps.push([index, completion === -1 ? Infinity : completion]);
    if (value === 'final' && history.f(index) === 'phase') laps.push([index, Infinity]);
    if (value !== 'main' || history.f(index) !== 'phase' || turnedOff?.includes('laps')) continue;
    const opensAt = history.time(index) - lengthNanos;
    laps.push([firstIndex(index, (each) => history.time(each) >= opensAt), index]);
  }
  return (index) => laps.some(([from, to]) => from <= index && index < to);
}

/** Users have set their limits without the keys that are written once, and some with the laps and the final reads, and some without. */
export function unpinnedSelections(
  history: History,
  invocations: readonly number[],
  plan: LapPlan,
): readonly (readonly number[])[] {
  const isInLap = lapCallsIn(history, plan);
  // A stored run, or a test that repeats one, cannot do without the keys that 0.7.0 gave it.
  const isRecorded = plan.additions === undefined || Object(plan.config).faults !== undefined;
  const displaced = isRecorded ? displacedKeys(history) : new Set();
  const isLeftOut = (key: string | undefined): boolean =>
    isLaterWriteOnceKey(key) || isDeletableKey(key) || displaced.has(key);
  const calls = invocations.filter((index) => plan.workload !== 'register' || !isLeftOut(history.key(index)));
  return [calls, calls.filter((index) => !isInLap(index))];
}
