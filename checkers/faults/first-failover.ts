// Finds the failover that Faultline has added to a run, by the marks on its calls.

import { addedMarkOf } from '../history/added-calls.ts';
import type { History } from '../history/history.ts';
import { faultCalls, phases } from './fault-spans.ts';

/** The time after its heal in which an election or a reconnection still counts as its effect. */
export const failoverGraceNanos = 5e9;

/** Whether a failover may end with this call. */
export function healsFailover(f: string): boolean {
  return f === 'stop-partition' || f === 'reset-clock';
}

/** Nanoseconds, from the start of the main phase to the failover's last heal. Undefined if the history marks none. */
export function firstFailoverOf(
  history: History,
): { readonly from: number; readonly to: number } | undefined {
  const main = phases(history).find(({ name }) => name === 'main');
  const last = faultCalls(history).findLast(({ index }) => addedMarkOf(history, index) === 'failover');
  if (main === undefined || last === undefined) return undefined;
  const healIndex = healsFailover(last.f) ? last.completion : undefined;
  return { from: main.time, to: history.time(healIndex ?? history.length - 1) };
}
