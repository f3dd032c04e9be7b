// Reads whole operations from objects whose fields are named like a table's columns.

import type { Place } from '../../history/history-file-error.ts';
import type { Json } from '../../json.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import type { Fields } from '../rules/imported-operation.ts';
import { addWholeCalls } from '../table/read-table.ts';
import {
  type CellReader,
  callsOf,
  isPlainWrite,
  isUnanswered,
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
import { integerDigits, tableOf } from './record-table.ts';
import { plainRecords } from './structs/plain-records.ts';
import type { Records } from './structs/record-fields.ts';

/** How many of an operation's two times, its start and its end, the fields include. */
export function countCallTimes(fields: Fields): number {
  const names = [...fields.keys()].filter((name) => typeof fields.get(name) !== 'boolean');
  const { start, end } = columnsOf(names);
  return [start, end].filter((column) => {
    const time = column === undefined ? undefined : fields.get(names[column.at] ?? '');
    return (
      time === null ||
      typeof time === 'number' ||
      typeof time === 'string' ||
      integerDigits(time) !== undefined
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
      plainRecords(this.#records, history, this.#lines);
    const { layout, rows } = tableOf(records, this.#lines);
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
    addWholeCalls(calls, typedValues(calls, records, layout, history), layout, false, history);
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
  return calls.map((call, at) => {
    const { f, output, value: text, isValueResult } = call;
    const isQuery = output === undefined && queryFunctions.has(f);
    if (isQuery && isUnanswered(call)) return undefined;
    // Go has no other string for an absent key.
    const mayBeAbsent = isValueResult || (isQuery && !keepsFields);
    if (mayBeAbsent && text === '' && !storesEmpty) return undefined;
    if (isValueResult) return records[at]?.get(result);
    return records[at]?.get(value) ?? (text === '' ? undefined : records[at]?.get(result));
  });
}
