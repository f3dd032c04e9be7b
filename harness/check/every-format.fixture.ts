// Writes the same operations in each format that Faultline reads.

import { writeHistory } from '../../checkers/formats/write-history.ts';
import { History, type NewOp } from '../../checkers/history/history.ts';
import type { Json } from '../../checkers/json.ts';

export interface Recorded {
  readonly process: number;
  readonly f: string;
  readonly argument?: Json | undefined;
  readonly result?: Json | undefined;
  readonly type: 'ok' | 'fail' | 'info';
  readonly error?: string;
  readonly start: number;
  readonly end: number;
}

export interface Format {
  readonly write: (operations: readonly Recorded[]) => string;
  /** The source of the function for `--map`. */
  readonly map?: string;
}

function eventsOf(operations: readonly Recorded[]): NewOp[] {
  return operations
    .flatMap(({ process, f, argument, result, type, error, start, end }) => [
      { process, f, type: 'invoke', value: argument, time: start },
      { process, f, type, value: result ?? argument, time: end, error: error && { code: error } },
    ])
    .sort((a, b) => a.time - b.time) as NewOp[];
}

const columns = ['process', 'f', 'value', 'result', 'type', 'error', 'start_ns', 'end_ns'];
type Cells = readonly (Json | undefined)[];

const cellsOf = ({ process, f, argument, result, type, error, start, end }: Recorded): Cells => [
  process,
  f,
  argument,
  result,
  type,
  error,
  start,
  end,
];
const textOf = (cell: Json = ''): string => (typeof cell === 'string' ? cell : JSON.stringify(cell));
const lines = (all: readonly string[]): string => `${all.join('\n')}\n`;
const table = (rows: readonly Cells[]): string =>
  lines(rows.map((row) => row.map((cell) => `"${textOf(cell).replaceAll('"', '""')}"`).join()));
const edn = (value: Json = null): string =>
  JSON.stringify(value).replaceAll('null', 'nil').replaceAll(/[,:]/g, ' ');
const named = (cells: string): string =>
  `Object.fromEntries(${JSON.stringify(columns)}.map((name, at) => [name, ${cells}[at]]))`;
const converted = (format: 'jsonl' | 'json' | 'edn'): Format => ({
  write: (operations) => [...writeHistory(History.of(eventsOf(operations)), format)].join(''),
});

export const formats: Readonly<Record<string, Format>> = {
  'JSON Lines': converted('jsonl'),
  'a JSON array': converted('json'),
  EDN: converted('edn'),
  'a Jepsen log': {
    write: (operations) =>
      lines(
        eventsOf(operations).map(
          ({ process, type, f, value, error }) =>
            `${process}\t:${type}\t:${f}\t${edn(value)}${error ? `\t${error.code}` : ''}`,
        ),
      ),
  },
  'whole operations': {
    write: (operations) =>
      lines(
        operations
          .map(cellsOf)
          .map((cells) => JSON.stringify(Object.fromEntries(columns.map((name, at) => [name, cells[at]])))),
      ),
  },
  'a table': { write: (operations) => table([columns, ...operations.map(cellsOf)]) },
  'a table of events': {
    write: (operations) =>
      table([
        ['process', 'type', 'f', 'value', 'error', 'time'],
        ...eventsOf(operations).map(({ process, type, f, value, error, time }) => [
          process,
          type,
          f,
          value,
          error?.code,
          time,
        ]),
      ]),
  },
  'a mapped table without a header': {
    write: (operations) => table(operations.map(cellsOf)),
    map: `(row) => ${named('row')}`,
  },
  'a mapped log': {
    write: (operations) => lines(operations.map((each) => cellsOf(each).map(textOf).join(' / '))),
    map: `({ line }) => ${named("line.split(' / ')")}`,
  },
};
