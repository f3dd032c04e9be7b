// Checks that each read of a counter lies between the sum of the changes that had certainly happened and the sum of those that
// may have happened. A weaker check than the model `counter`, but one that eventually consistent counters must pass in the end.

import { countWrites } from '../../evidence/count-writes.ts';
import { objectCalls } from '../../evidence/object-calls.ts';
import type { Operation } from '../../history/operation.ts';
import { actor } from '../../linearizability/explain/explanation.ts';
import type { Anomalies, Anomaly, ObjectAnalysis, ObjectOperations } from '../object-checker.ts';
import { counterCalls, countRead } from './amount.ts';
import { type CountRange, isInRange, visitRanges } from './count-ranges.ts';
import { counterSteps } from './counter-steps.ts';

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

function analyseCounter({ operations }: ObjectOperations, found: Anomalies): undefined {
  visitRanges(counterSteps(operations), 0, {
    onCompletion(step, range) {
      const operation = operations[step.row] as Operation;
      if (operation.call.f !== 'read') return;
      found.count('reads');
      if (!isInRange(step.found, range))
        found.find('impossible', () => impossible(operation, countRead(operation.result ?? {}), range));
    },
  });
}

function impossible(read: Operation, found: unknown, { least, most }: CountRange): Anomaly {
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
