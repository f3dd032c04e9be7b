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
  isUnset,
  otherNames,
  type RecordStep,
  type Records,
} from './record-fields.ts';

const otherUpdates = ['append', 'add', 'increment', 'inc', 'incr', 'enqueue', 'push'];

/** Removes the results and the versions of an update if they are zero values in all of its calls. */
export const unusedResults: RecordStep = (records) => {
  const others = otherNames(records);
  const results = others.filter((name) => name === resultNameOf(others) || isVersionName(name));
  return results.reduce(withoutUnused, records);
};

function withoutUnused(records: Records, name: string): Records {
  const functionOf = functionReader(records);
  // False is how an update says that it was refused.
  const hasResult = (record: Fields): boolean => !isUnset(record.get(name)) || record.get(name) === false;
  const withResults = new Set(records.filter(hasResult).map(functionOf));
  const isUnused = (f: string): boolean =>
    !withResults.has(f) && (isPlainWrite(f) || isDelete(f) || isCas(f) || otherUpdates.includes(f));
  return records.map((record) =>
    isUnused(functionOf(record)) ? changed(record, { [name]: undefined }) : record,
  );
}
