// One struct serves all calls, so an update that returns nothing has a zero value as its result.

import { isVersionName } from '../../fields/field-roles.ts';
import type { Fields } from '../../rules/imported-operation.ts';
import { isPlainWrite } from '../../table/table-calls.ts';
import { resultNameOf } from '../../table/table-columns.ts';
import {
  changed,
  functionReader,
  isCas,
  isDelete,
  isRead,
  isUnset,
  otherNames,
  type RecordStep,
  type Records,
  readerOf,
} from './record-fields.ts';

const otherUpdates = ['append', 'add', 'increment', 'inc', 'incr', 'enqueue', 'push'];

/** Removes the results and the versions of an update if they are zero values in all of its calls. */
export const unusedResults: RecordStep = (records) => {
  const others = otherNames(records);
  const results = others.filter((name) => name === resultNameOf(others) || isVersionName(name));
  return results.reduce(withoutUnused, records);
};

function withoutUnused(records: Records, name: string): Records {
  const [functionOf, valueOf] = [functionReader(records), readerOf(records, 'value')];
  // Beside real results, a zero in every call is a return code.
  const hasOwnResults = records.some((record) => isRead(functionOf(record)) && !isUnset(valueOf(record)));
  if (hasOwnResults && records.every((record) => record.get(name) === 0)) return records;
  // False is how an update says that it was refused.
  const hasResult = (record: Fields): boolean => !isUnset(record.get(name)) || record.get(name) === false;
  const withResults = new Set(records.filter(hasResult).map(functionOf));
  const isUnused = (f: string): boolean =>
    !withResults.has(f) && (isPlainWrite(f) || isDelete(f) || isCas(f) || otherUpdates.includes(f));
  return records.map((record) =>
    record.get(name) !== null && isUnused(functionOf(record))
      ? changed(record, { [name]: undefined })
      : record,
  );
}
