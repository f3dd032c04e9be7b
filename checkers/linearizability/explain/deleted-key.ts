// The words for a register that has a value again after its delete. The shape is that of any other missed write, so that a gate
// which accepts stale reads also accepts them on a deleted key.

import type { Counterexample } from '../../counterexample.ts';
import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import { casStates } from '../../objects/register/cas-pair.ts';
import { acted, confirmed, isBefore } from './explanation.ts';

export const cameBack = 'the deleted key came back';

/** Undefined unless `missed` is a delete. */
export function describeMissedDelete(
  history: History,
  missed: Operation,
  reader: Operation,
): string | undefined {
  if (!isDelete(missed)) return undefined;
  return `${cameBack} when ${acted(reader)}, despite ${confirmed({ history }, missed, reader)}`;
}

/** Whether the write that a register's wrong answer missed is a delete. */
export function missesDelete({ shape, evidence, operations, culprit }: Counterexample): boolean {
  if (evidence !== undefined || (shape !== 'stale-read' && shape !== 'lost-write')) return false;
  const reader = operations.find(({ id }) => id === culprit);
  if (reader === undefined || !['read', 'cas'].includes(reader.call.f)) return false;
  const missed = operations.findLast((each) => isBefore(each, reader));
  return missed !== undefined && isDelete(missed);
}

/** What to call the change that a wrong answer missed. */
export function missedChange(violation: Counterexample): 'write' | 'delete' {
  return missesDelete(violation) ? 'delete' : 'write';
}

/** Its shape is `lost-write` too. */
export function isLostDelete(violation: Counterexample): boolean {
  return violation.shape === 'lost-write' && missesDelete(violation);
}

export function isLostPlainWrite(violation: Counterexample): boolean {
  return violation.shape === 'lost-write' && !missesDelete(violation);
}

export function isDelete({ call }: Operation): boolean {
  const states = casStates(call);
  return call.f === 'delete' || (states !== undefined && states[1] === undefined);
}
