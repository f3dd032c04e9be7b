// Checks that each reply has the value of its request.

import { sameValue } from '../../json.ts';
import { valueText } from '../../linearizability/explain/describe-operation.ts';
import { actor } from '../../linearizability/explain/explanation.ts';
import type { Anomalies, ObjectAnalysis, ObjectOperations } from '../object-checker.ts';
import { allowedCalls } from '../unsupported-input.ts';

export const echoedValues: ObjectAnalysis = {
  name: 'echo',
  kinds: ['changed'],
  counts: ['replies'],
  promise: 'every reply echoes its request',
  isWhole: true,
  refuses: allowedCalls('echo service', { echo: 'a value' }),
  analyse: analyseEchoes,
  // Each call returns what it wrote.
  countWrites: (_history, total) => ({ acknowledged: total('replies'), unchecked: 0 }),
};

function analyseEchoes({ operations }: ObjectOperations, found: Anomalies): string | undefined {
  for (const operation of operations) {
    const { call, result } = operation;
    if (result === undefined) continue;
    found.count('replies');
    const { value = null } = result;
    if (sameValue(value, call.value)) continue;
    found.find('changed', () => ({
      shape: 'never-written',
      title: 'wrong echo',
      happened: `${actor(operation)} received ${valueText(call.value)} but replied with ${valueText(value)}`,
      because: ['a reply must echo its request'],
      operations: [operation],
      evidence: { element: value },
    }));
  }
  return found.counts.get('replies') === undefined ? 'no node replied' : undefined;
}
