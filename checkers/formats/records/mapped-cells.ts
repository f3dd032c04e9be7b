// The strings that `--map` takes from a row or a line mean what they would mean in the cells of a table.

import { isJsonObject, type Json } from '../../json.ts';
import type { Reading } from '../../readings/reading.ts';
import { isAcknowledgement } from '../calls/classify-result.ts';
import { roleOf } from '../fields/field-roles.ts';
import { otherOutcome, outcomes } from '../fields/stated-outcome.ts';
import { isErrorCell, queryFunctions, type ValueCell, valuesOf } from '../table/table-calls.ts';
import { columnsOf, type Role } from '../table/table-columns.ts';
import { absentKeyTest, fieldValue, isPlaceholder } from '../table/table-values.ts';

export interface MappedRecord {
  readonly line: number;
  readonly fields: Map<string, Json>;
}

/** A string that is a value of the object under test. */
interface Value extends ValueCell, MappedRecord {
  readonly name: string;
}

/** Changes the records in place. Throws a FormatError. */
export function applyTableRules(
  records: readonly MappedRecord[],
  mayHaveCommas: boolean,
  notes: string[],
  reading: Reading,
): void {
  const allNames = new Set<string>();
  for (const { fields } of records) for (const name of fields.keys()) allNames.add(name);
  const names = [...allNames];
  const { roles, start, end, time } = columnsOf(names);
  const nameOf = (role: Role): string => names[roles.get(role) ?? -1] ?? '';
  const times = [start, end, time].map((column) => column?.name);
  const texts = (['f', 'key', 'node', 'error'] as const).map(nameOf);
  const isAbsentKey = absentKeyTest(
    records.map(({ fields }) => fields.get(nameOf('key')) ?? '').filter((key) => typeof key === 'string'),
  );
  const values: Value[] = [];
  let isText = false;
  for (const { line, fields } of records) {
    const word = (role: Role): string => lowerCase(fields.get(nameOf(role)));
    const [f, type, client] = [word('f'), outcomes.get(word('type')), word('process')];
    const isDisputed = fields.entries().some((field) => otherOutcome({ f, type: type ?? 'ok' }, ...field));
    for (const [name, value] of fields) {
      const isResult =
        roleOf(name) === 'result' && queryFunctions.has(f) && !isAcknowledgement(lowerCase(value));
      if (name === nameOf('value') || isResult) {
        if (typeof value === 'string')
          values.push({ line, fields, name, f, type, client, value, isDisputed });
        else isText ||= hasTypedText(value);
      } else if (typeof value !== 'string') continue;
      else if (times.includes(name)) fields.set(name, timeOf(value, mayHaveCommas));
      else if (name === nameOf('key') ? isAbsentKey(value) : value === '' || isPlaceholder(value))
        fields.delete(name);
      else if (!texts.includes(name)) fields.set(name, fieldValue(value));
    }
  }
  const read = valuesOf(values, mayHaveCommas, undefined, notes, reading);
  for (const [at, { fields, name, f, value }] of values.entries()) {
    const typed = read[at];
    const error = nameOf('error') || 'error';
    if (typed === undefined && !fields.has(error) && isErrorCell(f, value)) fields.set(error, value);
    fields.set(name, typed !== undefined && isText ? value : (typed ?? null));
  }
}

function lowerCase(value: Json | undefined): string {
  return typeof value === 'string' ? value.toLowerCase() : '';
}

function timeOf(text: string, mayHaveCommas: boolean): Json {
  if (text === '') return null;
  return fieldValue(mayHaveCommas ? text.replace(/^(\d+),(\d+)$/, '$1.$2') : text);
}

/** Whether a value that the function built, such as the pair of a cas, has a string like "1". Other values must stay comparable to it. */
function hasTypedText(value: Json): boolean {
  if (typeof value === 'string') return /^(?:-?\d|["[{]|true$|false$)/i.test(value);
  if (Array.isArray(value)) return value.some(hasTypedText);
  return isJsonObject(value) && Object.values(value).some(hasTypedText);
}
