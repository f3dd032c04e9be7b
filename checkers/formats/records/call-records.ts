// Reads whole operations from objects whose fields are named like a table's columns.

import type { Place } from '../../history/history-file-error.ts';
import { FormatError } from '../../history/history-file-error.ts';
import { isJsonObject, type Json } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import type { Fields } from '../rules/imported-operation.ts';
import { addWholeCalls } from '../table/read-table.ts';
import {
  type CellReader,
  callsOf,
  isPlainWrite,
  queryFunctions,
  resultColumnOf,
  type TableCall,
  withAllFields,
} from '../table/table-calls.ts';
import { columnsOf } from '../table/table-columns.ts';
import { checkExtras } from '../table/table-extras.ts';
import type { TableLayout } from '../table/table-layout.ts';
import { mapAdvice } from './map-records.ts';
import { porcupineOperation } from './porcupine-operation.ts';
import type { RecordForm } from './record-form.ts';
import { plainRecords } from './structs/plain-records.ts';
import { namesOf, type Records } from './structs/record-fields.ts';

/** How many of an operation's two times, its start and its end, the fields include. */
export function countCallTimes(fields: Fields): number {
  const names = [...fields.keys()].filter((name) => typeof fields.get(name) !== 'boolean');
  const { start, end } = columnsOf(names);
  return [start, end].filter((column) => {
    const time = column === undefined ? undefined : fields.get(names[column.at] ?? '');
    return (
      time === null || typeof time === 'number' || typeof time === 'string' || digitsOf(time) !== undefined
    );
  }).length;
}

export class CallRecords implements RecordForm {
  readonly #records: Fields[] = [];
  readonly #lines: number[] = [];

  add(record: Fields, { line }: Place): void {
    this.#records.push(record);
    this.#lines.push(line);
  }

  end(history: ImportedHistory): void {
    // A custom model interprets Porcupine's input and output itself.
    const operations = history.keepsFields ? this.#records.map(porcupineOperation) : undefined;
    const records =
      operations?.map((operation, row) => operation?.fields ?? this.#records[row]!) ??
      plainRecords(this.#records, history);
    const names = namesOf(records);
    const rows = records.map((record, row) => ({
      line: this.#lines[row]!,
      cells: names.map((name) => textOf(record.get(name) ?? null)),
    }));
    const columns = columnsOf(names);
    const layout = { separator: ',', header: { line: this.#lines[0] ?? 1, cells: names }, columns };
    const { start, end, roles } = columns;
    if (start === undefined || end === undefined || !roles.has('f'))
      throw new FormatError(
        `found the fields ${bare(names.join(', '))}, but no function such as read or write; record it as f, ${mapAdvice}`,
        layout.header,
      );
    if (!history.keepsFields) checkExtras(layout, rows, history);
    const readCell: CellReader = (text, name, row) => records[row]?.get(name) ?? text;
    const known = callsOf(layout, rows, readCell);
    const calls =
      operations === undefined
        ? known
        : withAllFields(known, layout, readCell).map((call, row) => {
            const output = operations[row]?.output;
            return output === undefined ? call : { ...call, output };
          });
    addWholeCalls(calls, typedValues(calls, records, layout, history), { start, end }, false, history);
  }
}

/** The value of each call as its record has it, and not as text. */
function typedValues(
  calls: readonly TableCall[],
  records: Records,
  layout: TableLayout,
  { keepsFields }: ImportedHistory,
): (Json | undefined)[] {
  const value = layout.header.cells[layout.columns.roles.get('value') ?? -1] ?? '';
  const result = resultColumnOf(layout)?.name ?? '';
  const storesEmpty = calls.some(({ f }, at) => isPlainWrite(f) && records[at]?.get(value) === '');
  return calls.map(({ f, type, output, value: text, isValueResult }, at) => {
    const isQuery = output === undefined && queryFunctions.has(f);
    // A failed read may have an error in place of its result.
    if (isQuery && (type === 'fail' || type === 'info')) return undefined;
    // Go has no other string for an absent key.
    const mayBeAbsent = isValueResult || (isQuery && !keepsFields);
    if (mayBeAbsent && text === '' && !storesEmpty) return undefined;
    if (isValueResult) return records[at]?.get(result);
    return records[at]?.get(value) ?? (text === '' ? undefined : records[at]?.get(result));
  });
}

function textOf(value: Json): string {
  if (value === null) return '';
  return typeof value === 'object' ? (digitsOf(value) ?? JSON.stringify(value)) : String(value);
}

/** The digits of an EDN integer that a double would round, such as nanoseconds since 1970. */
function digitsOf(value: Json | undefined): string | undefined {
  const digits = isJsonObject(value) ? value['edn/integer'] : undefined;
  return typeof digits === 'string' ? digits : undefined;
}
