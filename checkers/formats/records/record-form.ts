// Detects whether a history's records are typed events or, as in some other tools, whole operations. The first
// unambiguous record decides.

import { FormatError, type Place } from '../../history/history-file-error.ts';
import { isOpField } from '../../history/operation.ts';
import { bare } from '../../json-errors.ts';
import { isTransaction } from '../../transactions/micro-operation.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import type { Fields } from '../rules/imported-operation.ts';
import { columnsOf } from '../table/table-columns.ts';
import { CallRecords, countCallTimes } from './call-records.ts';
import { mapAdvice } from './map-records.ts';
import { PairedEvents, phaseNameOf } from './paired-events.ts';
import { TransactionRecords } from './transaction-records.ts';

export interface RecordForm {
  add(fields: Fields, place: Place, history: ImportedHistory): void;
  /** Called once, after the last record. */
  end?(history: ImportedHistory): void;
}

/** Undefined for events with a type and a function. Throws a FormatError if the file is not a history. */
export function formOf(fields: Fields): RecordForm | undefined {
  const type = fields.get('type') ?? null;
  const isInvocation = invokes(fields);
  if (isWholeCall(fields)) return new CallRecords();
  const isUnnamed = (fields.get('f') ?? null) === null;
  if (type !== null && isTransaction(fields.get('value')) && (isUnnamed || !isInvocation))
    return new TransactionRecords(isInvocation);
  // An event that only lacks its function gets the message about that.
  const isJepsenEvent = isInvocation && (!isUnnamed || [...fields.keys()].every(isOpField));
  const phase = isJepsenEvent ? undefined : phaseNameOf(fields);
  if (phase !== undefined) return new PairedEvents(fields, phase);
  if (type === null) throw notAnEventError([...fields.keys()]);
  return undefined;
}

/** Whether a history may begin with this record. A fault has times too, but no client and no data. */
export function isHistoryRecord(fields: Fields): boolean {
  const { roles } = columnsOf([...fields.keys()]);
  const isOfClient = roles.has('process') || roles.has('key') || roles.has('value');
  return isOfClient && (countCallTimes(fields) > 0 || phaseNameOf(fields) !== undefined);
}

export function isWholeCall(fields: Fields): boolean {
  return !invokes(fields) && countCallTimes(fields) === 2;
}

/** A record with only one of the two times may be a call that never returned, or an event with a field of that name. */
export function isAmbiguousRecord(fields: Fields): boolean {
  return !invokes(fields) && countCallTimes(fields) === 1;
}

function invokes(fields: Fields): boolean {
  const type = fields.get('type');
  return typeof type === 'string' && /^:?invoke$/i.test(type);
}

function notAnEventError(names: readonly string[]): FormatError {
  if (names.some((name) => /^:?valid\?$/.test(name))) {
    return new FormatError(
      "this file holds Jepsen's checker results; pass the history.edn in the same directory",
    );
  }
  const found = names.length === 0 ? 'no fields' : `the fields ${bare(names.join(', '))}`;
  return new FormatError(
    `found ${found}; expected type (invoke, ok, fail or info) for an event, or start and end for a complete operation; record those, ${mapAdvice}`,
  );
}
