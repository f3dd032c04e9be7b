// Finds the wait at the end of a run, such as that for a property's deadline, if it would take up most of a chart. Pure.

import { phases } from '../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../checkers/history/history.ts';

/** The start of the recovery is worth seeing, so this share of the time before it is added. */
const margin = 0.25;

/** The time from which the charts compress the run. Undefined if the wait is shorter than what came before it. */
export function closingWaitFrom(history: History, end: number): number | undefined {
  const healed = phases(history).find(({ name }) => name === 'recovery' || name === 'final')?.time ?? 0;
  const from = healed * (1 + margin);
  return from > 0 && end > 2 * from ? from : undefined;
}
