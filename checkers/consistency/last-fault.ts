// Infers whether a fault was still active at the end of a history, from the names that other tools use for faults and
// heals.

import type { History } from '../history/history.ts';
import { nemesisEvents } from '../history/operation-kinds.ts';

const faultStartPattern = /^(?:start-|kill|pause|partition|cut|isolate|slow|flaky|bump|strobe|split)/;

export function isFaultActiveAtEnd(history: History): boolean {
  let last: string | undefined;
  let hasKills = false;
  for (const index of nemesisEvents(history)) {
    if (history.f(index) === 'phase') continue;
    last = history.f(index);
    hasKills ||= last === 'kill';
  }
  // Jepsen's `start` either begins a partition or restarts killed nodes.
  return last !== undefined && (faultStartPattern.test(last) || (last === 'start' && !hasKills));
}
