// The size of a run, which `why` must not increase.

import type { History } from '../../../checkers/history/history.ts';
import { countInvocations } from '../../../checkers/history/operation-kinds.ts';
import { nanosPerMs } from '../../core/time/clock.ts';

export interface RunSize {
  readonly operations: number;
  readonly lengthMs: number;
}

export function sizeOf(history: History): RunSize {
  const lengthMs = history.length === 0 ? 0 : history.time(history.length - 1) / nanosPerMs;
  return { operations: countInvocations(history), lengthMs };
}

export function isWithin(size: RunSize, max: RunSize): boolean {
  return size.operations <= max.operations && size.lengthMs <= max.lengthMs;
}
