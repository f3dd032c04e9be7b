import { faultsOnNodes } from '../../../checkers/faults/fault-effects.ts';
import { faultCalls } from '../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../checkers/history/history.ts';

/** The nodes whose data the `corrupt` fault has damaged. */
export function damagedNodes(history: History): ReadonlySet<string> {
  return new Set(faultsOnNodes(faultCalls(history), { from: ['corrupt'], to: [] }).map(({ node }) => node));
}
