// Two fields of one record may disagree about its outcome, as `status: 200` and `outcome: fail` do. Neither wins by its name.

import type { History } from '../../history/history.ts';
import type { LoadedHistory } from '../../history/history-reader.ts';
import type { Op, OpType } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import type { Reading } from '../../readings/reading.ts';
import { textOf } from '../rules/versioned-values.ts';
import { extraFields } from './extra-fields.ts';
import { roleOf } from './field-roles.ts';
import { errorStatement, otherOutcome } from './stated-outcome.ts';

interface Dispute {
  readonly name: string;
  readonly value: Json;
  readonly outcome: OpType;
}

export function disputedOutcomes(loaded: LoadedHistory, reading: Reading): LoadedHistory {
  const { history, notes } = loaded;
  const disputes = findDisputes(loaded);
  const [first] = disputes;
  if (first === undefined) return loaded;
  const [end, { name, value }] = first;
  const field = `${bare(name)} ${textOf(typeof value === 'string' ? value.replace(/^:/, '') : value)}`;
  const example = `one ${bare(history.f(end))} is recorded as ${history.type(end)}, but has ${field}`;
  if (!reading.assumes('secondOutcome', example)) return loaded;
  const withSecondOutcome = (op: Op): Op => {
    const dispute = disputes.get(op.index);
    if (dispute === undefined) return op;
    const { error: _, found: __, ...rest } = op;
    const error = {
      code:
        roleOf(dispute.name) === 'status'
          ? textOf(dispute.value).replaceAll('"', '')
          : (op.error?.code ?? dispute.name),
    };
    return { ...rest, type: dispute.outcome, ...(dispute.outcome !== 'ok' && { error }) };
  };
  const note = `where a field such as ${bare(name)} disagrees with the recorded outcome, the field decides`;
  return { ...loaded, history: history.changed(withSecondOutcome), notes: [...notes, note] };
}

/** By completion. */
function findDisputes({ history, areSuccessesAssumed }: LoadedHistory): ReadonlyMap<number, Dispute> {
  const disputes = new Map(errorsInOk(history));
  // In a file without outcomes, a flag such as `failed` is the only one.
  const statesOutcome = (name: string): boolean =>
    roleOf(name) !== undefined &&
    name !== 'returned' &&
    !(areSuccessesAssumed && /failure|completion/.test(roleOf(name) ?? ''));
  for (const { name, values } of extraFields(history, statesOutcome)) {
    for (const [end, value] of values) {
      const outcome = history.type(end) === 'invoke' ? undefined : otherOutcome(history.op(end), name, value);
      if (outcome !== undefined) disputes.getOrInsert(end, { name, value, outcome });
    }
  }
  return disputes;
}

/** Only the errors that contradict an ok: Jepsen tests also record harmless ones, such as `:not-found` for a read. */
function* errorsInOk(history: History): Generator<[number, Dispute]> {
  for (const end of history.raw.errors) {
    if (history.type(end) !== 'ok' || !/^(?:read|get|write|put|cas|acquire|enqueue)$/.test(history.f(end)))
      continue;
    const value = history.error(end)?.code ?? '';
    if (/mismatch|precondition|conflict|abort|time[d_ -]*out/i.test(value))
      yield [end, { name: 'error', value, outcome: errorStatement(value) === 'fail' ? 'fail' : 'info' }];
  }
}
