// Checks that generated ids are unique, over all keys and clients.

import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { valueText } from '../../linearizability/explain/describe-operation.ts';
import { acted, actor, when } from '../../linearizability/explain/explanation.ts';
import { plural } from '../../plural.ts';
import type { Anomalies, Anomaly, ObjectAnalysis, ObjectOperations } from '../object-checker.ts';
import { registerKey } from '../register/register-model.ts';
import { allowedCalls } from '../unsupported-input.ts';

export const uniqueIds: ObjectAnalysis = {
  name: 'ids',
  kinds: ['duplicated'],
  counts: ['ids'],
  promise: 'all IDs are unique',
  isWhole: true,
  refuses: allowedCalls('unique ID generator', { generate: undefined }),
  analyse: analyseIds,
  // Each call returns what it wrote.
  countWrites: (_history, total) => ({ acknowledged: total('ids'), unchecked: 0 }),
};

function analyseIds({ history, operations }: ObjectOperations, found: Anomalies): string | undefined {
  const known = new Map<unknown, Operation>();
  for (const operation of operations) {
    const id = operation.result?.value;
    if (operation.call.f !== 'generate' || id === undefined || id === null) continue;
    found.count('ids');
    const first = known.get(registerKey(id));
    if (first === undefined) known.set(registerKey(id), operation);
    else found.find('duplicated', () => duplicated(history, id, first, operation));
  }
  if (known.size === 0) return 'no ID was generated';
  const empty = operations.filter(({ result }) => result !== undefined && (result.value ?? null) === null);
  return empty.length === 0 ? undefined : `${plural(empty.length, 'successful generate')} returned no ID`;
}

function duplicated(history: History, id: Json, first: Operation, second: Operation): Anomaly {
  return {
    shape: 'taken-twice',
    title: 'duplicate id',
    happened: `${acted(second)}, which ${actor(first)} had generated${when(history, first, second)}`,
    because: [`two calls returned ${valueText(id)}`],
    operations: [first, second],
    evidence: { element: id, addedBy: first },
  };
}
