// In the MIT labs and their like, a put has the version that it expects, and a get returns the number of puts so far.

import { plainName, resultNameOf } from '../../table/table-columns.ts';
import {
  changed,
  functionReader,
  isRead,
  nameOfRole,
  namesOf,
  otherNames,
  type RecordStep,
} from './record-fields.ts';

/** Turns such puts into conditional writes, if the gets show that each has increased the version in its input by one. */
export const versionedPuts: RecordStep = (records, { notes }) => {
  const others = otherNames(records);
  const [expected, returned] = ['input_version', 'version'].map((wanted) =>
    others.find((name) => plainName(name) === wanted),
  );
  if (expected === undefined || returned === undefined) return records;
  const names = namesOf(records);
  const [f = 'f', value = 'value'] = [nameOfRole(names, 'f'), nameOfRole(names, 'value')];
  const result = resultNameOf(others) ?? value;
  const functionOf = functionReader(records);
  const puts = records.filter((record) => functionOf(record) === 'put');
  const made = new Set(puts.map((put) => JSON.stringify([put.get(value), Number(put.get(expected)) + 1])));
  const gets = records.filter((record) => isRead(functionOf(record)) && Number(record.get(returned)) > 0);
  const fitting = gets.filter((get) => made.has(JSON.stringify([get.get(result), get.get(returned)])));
  if (2 * fitting.length <= gets.length) return records;
  notes.push('a put is read as conditional on the version in its input, where 0 creates the key');
  return records.map((record) => {
    const [data = null, ifVersion = 0] = [record.get(value), record.get(expected)];
    if (functionOf(record) !== 'put') return changed(record, { [expected]: undefined });
    const call = ifVersion === 0 ? { [f]: 'create' } : { [f]: 'update', [value]: { value: data, ifVersion } };
    return changed(record, { ...call, [expected]: undefined, [result]: undefined });
  });
};
