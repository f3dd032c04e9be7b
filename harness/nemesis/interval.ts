// The mean time between two calls of a fault. By default, it is as short as the store allows, since most bugs need a change of leader.

import { nanosPerMs } from '../core/time/clock.ts';
import type { Pace } from './fault-context.ts';
import type { FailoverTimes } from './network/failover.ts';

export interface IntervalOptions extends Partial<Pick<Pace, 'isIntervalDefault' | 'intervalGrows'>> {
  readonly intervalMs: number;
  readonly firstFailover?: FailoverTimes;
}

const maxGrownIntervalMs = 10_000;
/** A store that fails over in this share of the interval still has time to serve if the interval is halved. */
const quickFailoverShare = 1 / 3;

/** `time` is in nanoseconds since the start of the run. */
export function intervalAt(options: IntervalOptions, time: number): number {
  if (options.intervalGrows !== true) return steadyIntervalMs(options);
  const lengthMs = time / nanosPerMs - (options.firstFailover?.tookMs ?? 0);
  return Math.max(options.intervalMs, Math.min(maxGrownIntervalMs, lengthMs / 5));
}

/** For an interval that grows, the one that it begins with. */
export function steadyIntervalMs(options: IntervalOptions): number {
  const { intervalMs, isIntervalDefault, intervalGrows, firstFailover } = options;
  const isQuick = (firstFailover?.outageMs ?? Infinity) <= quickFailoverShare * intervalMs;
  return isQuick && isIntervalDefault === true && intervalGrows !== true ? intervalMs / 2 : intervalMs;
}
