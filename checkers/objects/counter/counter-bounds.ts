// Checks that each read of a counter lies between the sum of the changes that had certainly happened and the sum of those that
// may have happened. A weaker check than the model `counter`, but one that eventually consistent counters must pass in the end.

import { countWrites } from '../../evidence/count-writes.ts';
import { objectCalls } from '../../evidence/object-calls.ts';
import type { Operation } from '../../history/operation.ts';
import { actor } from '../../linearizability/explain/explanation.ts';
import type { Anomalies, Anomaly, ObjectAnalysis, ObjectOperations } from '../object-checker.ts';
import { amountOf, counterCalls, countRead, isInteger } from './amount.ts';

export const counterBounds: ObjectAnalysis = {
  name: 'counter',
  kinds: ['impossible'],
  counts: ['reads'],
  promise: 'every read is between the acknowledged sum and the possible sum',
  refuses: counterCalls,
  analyse: analyseCounter,
  // The counts that changes return are not checked here.
  countWrites: (history) => countWrites(history, { ...objectCalls.counter, answering: [] }),
};

/** What the changes allow: each has certainly happened, or may have. */
interface Range {
  least: number;
  most: number;
}

function analyseCounter({ operations }: ObjectOperations, found: Anomalies): undefined {
  const events = operations
    .flatMap((operation) => [
      { at: operation.invokedAt, operation, isStart: true },
      { at: operation.completedAt, operation, isStart: false },
    ])
    .filter(({ at }) => at !== Infinity)
    .sort((a, b) => a.at - b.at);
  const now: Range = { least: 0, most: 0 };
  /** The range of each open read: it grows while changes begin or complete. */
  const open = new Map<Operation, Range>();
  for (const { operation, isStart } of events) {
    const { call, result } = operation;
    if (call.f === 'read') {
      if (isStart) {
        if (result !== undefined) open.set(operation, { ...now });
        continue;
      }
      const range = open.get(operation) as Range;
      open.delete(operation);
      const seen = countRead(result ?? {});
      found.count('reads');
      if (!isInteger(seen) || seen < range.least || seen > range.most)
        found.find('impossible', () => impossible(operation, seen, range));
      continue;
    }
    const amount = amountOf(call) ?? 0;
    // A change may happen from its invocation on, and has happened once it completed.
    if (isStart === amount > 0) now.most += amount;
    else now.least += amount;
    for (const range of open.values()) {
      range.most = Math.max(range.most, now.most);
      range.least = Math.min(range.least, now.least);
    }
  }
}

function impossible(read: Operation, found: unknown, { least, most }: Range): Anomaly {
  const text = JSON.stringify(found);
  const allowed = least === most ? `${least}` : `${least} to ${most}`;
  return {
    shape: 'impossible-count',
    title: 'impossible count',
    happened: `${actor(read)} read ${text}, but the changes allow only ${allowed}`,
    because: [
      `the changes that completed before the read began, plus any that began before it completed, give ${allowed}`,
    ],
    operations: [read],
    evidence: { found: text, least, most },
  };
}
