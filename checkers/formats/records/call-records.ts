// Reads whole operations from objects whose fields are named like a table's columns.

import type { Place } from '../../history/history-file-error.ts';
import { FormatError } from '../../history/history-file-error.ts';
import { isJsonObject, type Json } from '../../json.ts';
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
import { porcupineOperation } from './porcupine-operation.ts';
import type { RecordForm } from './record-form.ts';

/** How many of an operation's two times, its start and its end, the fields include. */
export function countCallTimes(fields: Fields): number {
  const names = [...fields.keys()];
  const { start, end } = columnsOf(names);
  return [start, end].filter((column) => {
    const time = column === undefined ? undefined : fields.get(names[column.at] ?? '');
    return (
      time === null || typeof time === 'number' || typeof time === 'string' || digitsOf(time) !== undefined
    );
  }).length;
}

export class CallRecords implements RecordForm {
  readonly #columns = new Map<string, number>();
  readonly #rows: { readonly line: number; readonly cells: string[] }[] = [];
  readonly #records: Fields[] = [];
  /** By row, for Porcupine's operations. */
  readonly #outputs = new Map<number, Json>();
  readonly #readCell: CellReader = (text, name, row) => this.#records[row]?.get(name) ?? text;

  add(record: Fields, place: Place, history: ImportedHistory): void {
    const { line } = place;
    if (!history.keepsFields && record.get('Input') !== undefined && record.get('Output') !== undefined)
      throw new FormatError(
        "found Porcupine's Input and Output, which only a custom model can interpret; use --model FILE",
        place,
      );
    const porcupine = history.keepsFields ? porcupineOperation(record) : undefined;
    if (porcupine !== undefined) this.#outputs.set(this.#rows.length, porcupine.output);
    const fields = porcupine?.fields ?? record;
    const cells: string[] = [];
    for (const name of fields.keys()) {
      const column = this.#columns.get(name) ?? this.#columns.size;
      this.#columns.set(name, column);
      cells[column] = textOf(fields.get(name) ?? null);
    }
    this.#rows.push({ line, cells });
    this.#records.push(fields);
  }

  end(history: ImportedHistory): void {
    const names = [...this.#columns.keys()];
    const columns = columnsOf(names);
    const [first] = this.#rows;
    const layout = { separator: ',', header: { line: first?.line ?? 1, cells: names }, columns };
    if (!history.keepsFields) checkExtras(layout, this.#rows, history.ignored);
    const { start, end, roles } = columns;
    if (start === undefined || end === undefined || !roles.has('f'))
      throw new FormatError('f is missing; expected a function such as read or write', layout.header);
    const known = callsOf(layout, this.#rows, this.#readCell);
    const calls = history.keepsFields ? this.#withFieldsAndOutputs(known, layout) : known;
    const value = names[roles.get('value') ?? -1] ?? '';
    const result = resultColumnOf(layout)?.name ?? '';
    const storesEmpty = calls.some(({ f }, at) => isPlainWrite(f) && this.#records[at]?.get(value) === '');
    const values = calls.map(({ f, type, output, value: text, isValueResult }, at) => {
      // A failed read may have an error in place of its result.
      if (output === undefined && queryFunctions.has(f) && (type === 'fail' || type === 'info'))
        return undefined;
      if (!isValueResult)
        return this.#records[at]?.get(value) ?? (text === '' ? undefined : this.#records[at]?.get(result));
      return text === '' && !storesEmpty ? undefined : this.#records[at]?.get(result);
    });
    addWholeCalls(calls, values, { start, end }, false, history);
  }

  #withFieldsAndOutputs(calls: readonly TableCall[], layout: TableLayout): TableCall[] {
    return withAllFields(calls, layout, this.#readCell).map((call, row) => {
      const output = this.#outputs.get(row);
      return output === undefined ? call : { ...call, output };
    });
  }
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
