// Detects whether a history's records are typed events or, as in some other tools, whole operations. The first client
// record decides.

import { FormatError, type Place } from '../../history/history-file-error.ts';
import { bare } from '../../json-errors.ts';
import { isTransaction } from '../../transactions/micro-operation.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import type { Fields } from '../rules/imported-operation.ts';
import { CallRecords, hasCallTimes } from './call-records.ts';
import { mapAdvice } from './map-records.ts';
import { TransactionRecords } from './transaction-records.ts';

export interface RecordForm {
  add(fields: Fields, place: Place, history: ImportedHistory): void;
  /** Called once, after the last record. */
  end?(history: ImportedHistory): void;
}

/** Undefined for events with a type and a function. Throws a FormatError if the file is not a history. */
export function formOf(fields: Fields): RecordForm | undefined {
  const type = fields.get('type') ?? null;
  const isInvocation = typeof type === 'string' && /^:?invoke$/i.test(type);
  if (!isInvocation && hasCallTimes(fields)) return new CallRecords();
  if (type === null) throw notAnEventError([...fields.keys()]);
  const isUnnamed = (fields.get('f') ?? null) === null;
  if (isTransaction(fields.get('value')) && (isUnnamed || !isInvocation))
    return new TransactionRecords(isInvocation);
  return undefined;
}

function notAnEventError(names: readonly string[]): FormatError {
  if (names.some((name) => /^:?valid\?$/.test(name))) {
    return new FormatError(
      "this file holds Jepsen's checker results; pass the history.edn in the same directory",
    );
  }
  const found = names.length === 0 ? 'no fields' : `the fields ${bare(names.join(', '))}`;
  return new FormatError(
    `found ${found}; expected type (invoke, ok, fail or info) for an event, or start and end for a complete operation; rename the fields, ${mapAdvice}`,
  );
}
