// If the results of reads were left in a field that has no known name, every read would seem to have found nothing.

import { canonicalJson } from '../../../json.ts';
import { bare } from '../../../json-errors.ts';
import { isPlainWrite, queryFunctions } from '../../table/table-calls.ts';
import { resultNameOf } from '../../table/table-columns.ts';
import { changed, functionReader, isUnset, otherNames, type RecordStep, readerOf } from './record-fields.ts';

/** Takes the results from a field that no write has, and in which the reads mostly have written values. */
export const unnamedResults: RecordStep = (records, { notes }) => {
  const others = otherNames(records);
  if (others.length === 0) return records;
  const [functionOf, valueOf] = [functionReader(records), readerOf(records, 'value')];
  const queries = records.filter((record) => queryFunctions.has(functionOf(record)));
  const result = resultNameOf(others) ?? '';
  if (!queries.every((query) => isUnset(valueOf(query)) && isUnset(query.get(result)))) return records;
  const writes = records.filter((record) => isPlainWrite(functionOf(record)));
  const written = new Set(writes.map((record) => canonicalJson(valueOf(record) ?? null)));
  const holdsResults = (name: string): boolean => {
    const results = queries.map((record) => record.get(name) ?? null).filter((each) => !isUnset(each));
    const found = results.filter((each) => written.has(canonicalJson(each)));
    return 2 * found.length > results.length;
  };
  const name = others.find((each) => holdsResults(each) && writes.every((write) => isUnset(write.get(each))));
  if (name === undefined) return records;
  notes.push(`the field ${bare(name)} is read as the result of an operation`);
  return records.map((record) => changed(record, { [name]: undefined, output: record.get(name) }));
};
