// The moment of a violation at which reports show the faults, the cluster and the logs.

import { isWrite } from '../../../checkers/consistency/lasting-loss.ts';
import { asSuspectedLoss } from '../../../checkers/consistency/missing-data.ts';
import type { Counterexample } from '../../../checkers/counterexample.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { Operation } from '../../../checkers/history/operation.ts';
import { sameValue } from '../../../checkers/json.ts';
import { isLoss } from '../../../checkers/known-violations.ts';
import { missedChange, missesDelete } from '../../../checkers/linearizability/explain/deleted-key.ts';
import { certainAt } from './wrong-answers.ts';

export interface Incident {
  /** One of the counterexample's operations. */
  readonly id: number;
  readonly node: string | undefined;
  /** Its completion, in nanoseconds since the start of the run. */
  readonly time: number;
  readonly act: `acknowledged the ${'write' | 'delete'}` | 'gave the wrong answer';
}

/** A loss is shown at its acknowledgment, since the read that reveals it usually comes after the last heal. */
export function incidentOf(history: History, violation: Counterexample): Incident {
  const write = lostWrite(violation);
  const id = write?.id ?? violation.culprit;
  return {
    id,
    node: history.operation(id)?.node,
    time: write ? history.time(write.completedAt) : certainAt(history, violation),
    act: write ? `acknowledged the ${missedChange(violation)}` : 'gave the wrong answer',
  };
}

/** Undefined unless the proof singles one out. An event that a watch missed is still in the store. */
function lostWrite(violation: Counterexample): Operation | undefined {
  const { operations, culprit, evidence, lost } = violation;
  if (lost !== undefined) return operations.find(({ id }) => id === lost);
  if (!isLoss(asSuspectedLoss(violation))) return undefined;
  const writes = operations.filter(
    (each) => isWrite(each) && (each.call.value !== undefined || missesDelete(violation)),
  );
  if (evidence?.kind === 'elements')
    return evidence.watch ? undefined : writes.find(({ id }) => id === evidence.elements[0]?.addedBy);
  const found = [operations.find(({ id }) => id === culprit)?.result?.value].flat();
  const missed = writes.filter(
    ({ id, call }) => id !== culprit && !found.some((value) => sameValue(value, call.value)),
  );
  return missed.length === 1 ? missed[0] : undefined;
}
