// Counts the faults that span two operations. A stale read is easiest to understand inside the fault that caused it, so explanations
// prefer such reads. Checkers do not know the test plan, so the faults are recognized by their function names in the history.

import type { History } from '../history/history.ts';
import type { Operation } from '../history/operation.ts';
import { type FaultBandLike, type FaultSpan, faultSpans } from './fault-spans.ts';

/** The faults under which a node keeps answering from an old state. */
const bands: readonly FaultBandLike[] = [
  { name: 'partition', from: ['start-partition'], to: ['stop-partition'], colour: '' },
  { name: 'clock', from: ['bump-clock', 'strobe-clock', 'rate-clock'], to: ['reset-clock'], colour: '' },
  { name: 'monotonic', from: ['rate-monotonic'], to: ['reset-monotonic'], colour: '' },
];

const cache = new WeakMap<History, readonly FaultSpan[]>();

/** The number of faults that began before `write` completed and were active throughout `read`. */
export function countSharedFaults(history: History, write: Operation, read: Operation): number {
  const spans = cache.get(history) ?? faultSpans(history, bands);
  cache.set(history, spans);
  let count = 0;
  for (const { startIndex, appliedIndex, healIndex = Infinity } of spans) {
    if (startIndex > write.completedAt) break;
    if (appliedIndex < read.invokedAt && read.completedAt < healIndex) count++;
  }
  return count;
}
