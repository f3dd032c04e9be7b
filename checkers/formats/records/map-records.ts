// Applies the function with which a user converts records from a form that no reader knows.

import { FormatError, type Place } from '../../history/history-file-error.ts';
import type { RecordMapper } from '../../history/history-reader.ts';
import { isJsonObject, type Json } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import type { Fields } from '../rules/imported-operation.ts';

/** Ends the advice of a message about a record that is not understood. */
export const mapAdvice = 'or convert the records with --map FILE';

/** Throws a FormatError. */
export function mappedRecords(map: RecordMapper, fields: Fields, place: Place): Fields[] {
  const record = Object.fromEntries(Array.from(fields.keys(), (name) => [name, fields.get(name) ?? null]));
  let result: unknown;
  let text: string | undefined;
  try {
    result = map(record);
    text = JSON.stringify(result);
  } catch (error) {
    throw new FormatError(`the function of --map threw ${String(error).split('\n')[0]}`, place);
  }
  const json = JSON.parse(text ?? 'null') as Json;
  const records: readonly Json[] = Array.isArray(json) ? json : [json];
  if (result instanceof Promise || !records.every(isJsonObject)) {
    const found = result instanceof Promise ? 'a promise' : bare(text ?? 'nothing');
    throw new FormatError(
      `the function of --map returned ${found}; expected a record, or an array of them, which may be empty`,
      place,
    );
  }
  return records.map((each) => new Map(Object.entries(each)));
}
