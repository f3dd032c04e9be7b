// A threshold counts only the test's own calls.

import { addedMarkOf } from '../../../checkers/history/added-calls.ts';
import type { History } from '../../../checkers/history/history.ts';

export function countedCalls(history: History, invocations: readonly number[]): readonly number[] {
  return invocations.filter((index) => addedMarkOf(history, index) === undefined);
}
