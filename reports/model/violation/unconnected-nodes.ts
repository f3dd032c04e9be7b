// Recognizes the commonest false alarm of a first test: several copies of a server that does not replicate.

import { faultCalls, whyWithoutEffect } from '../../../checkers/faults/fault-spans.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';

/** One sentence if the run has a wrong result, and every partition found its links unused. Roles need not talk to their peers. */
export function unconnectedNodes({ history, plan, result }: TestRun): string[] {
  if (plan.roles !== undefined || (result.counterexamples ?? []).length === 0) return [];
  const partitions = faultCalls(history).filter(
    ({ f, outcome }) => f === 'start-partition' && outcome.status === 'applied',
  );
  if (partitions.length === 0 || partitions.some(({ outcome }) => whyWithoutEffect(outcome) === undefined))
    return [];
  return [
    'The nodes were not talking to each other. If this system does not replicate its data, test it with one node. Otherwise, `start` must pass each node the addresses in `peers`.',
  ];
}
