// By their names alone, `type` is the function and `kind` a detail.

import { plainName } from '../../table/table-columns.ts';
import { changed, functionReader, otherNames, type RecordStep } from './record-fields.ts';

/** If `type` holds the outcome, `kind` is the function. */
export const kindAsFunction: RecordStep = (records) => {
  const kind = otherNames(records).find((name) => plainName(name) === 'kind');
  if (kind === undefined || !records.map(functionReader(records)).includes('ok')) return records;
  return records.map((record) => changed(record, { [kind]: undefined, f: record.get(kind) }));
};
