// Interprets a table's cells.

import { mayBeNothing, meaningOf } from '../../history/error-meanings.ts';
import { FormatError } from '../../history/history-file-error.ts';
import { isOpField, type Op, type OpType } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import type { Reading } from '../../readings/reading.ts';
import { isAcknowledgement } from '../calls/classify-result.ts';
import { conditionalCalls } from '../fields/field-roles.ts';
import { otherOutcome, outcomes, statusOutcome, vagueFailures } from '../fields/stated-outcome.ts';
import { mapAdvice } from '../records/map-records.ts';
import { type ResultCells, resultWins } from './query-results.ts';
import { isResultColumn, type Role, resultNameOf } from './table-columns.ts';
import { isExtraField } from './table-extras.ts';
import type { TableLayout } from './table-layout.ts';
import type { Row } from './table-rows.ts';
import { absentKeyTest, isPlaceholder, listedStrings, ValueReader } from './table-values.ts';

/** A row with its cells by role, which are empty if unknown. */
export interface TableCall extends Row {
  readonly client: string;
  readonly f: string;
  readonly key: string;
  readonly node: string;
  readonly error: string;
  readonly value: string;
  /** Whether `value` comes from the column of results. */
  readonly isValueResult: boolean;
  readonly type: OpType | undefined;
  /** Whether only an error or the word `false` says that the call failed. It may still have taken effect. */
  readonly isIndeterminate: boolean;
  /** Whether another cell states another outcome, for which the call keeps its end and its result. */
  readonly isDisputed?: boolean;
  /** The other cells that may change what the call means. */
  readonly ext: Op['ext'];
  /** The result, if it is recorded apart from the argument. */
  readonly output: Json | undefined;
}

/** Functions whose value is their result and not their argument. */
export const queryFunctions: ReadonlySet<string> = new Set(['read', 'get', 'dequeue', 'pop', 'list']);

/** Reads a cell that is not empty, given the name of its column and the index of its row. */
export type CellReader = (text: string, name: string, row: number) => Json;

/** The column of results that are recorded apart from the arguments. Without one for outcomes, it may hold those too. */
export function resultColumnOf({ header, columns }: TableLayout): { at: number; name: string } | undefined {
  const name = resultNameOf(header.cells.filter((_, at) => at !== columns.end?.at));
  return name === undefined ? undefined : { at: header.cells.indexOf(name), name };
}

/** Throws a FormatError. */
export function callsOf(layout: TableLayout, rows: readonly Row[], readCell: CellReader): TableCall[] {
  const {
    columns: { roles, others, start },
    header,
  } = layout;
  const extras = others.filter(({ name }) => isExtraField(name));
  const typeName = header.cells[roles.get('type') ?? -1] ?? '';
  const hasResults = isResultColumn(typeName);
  const resultColumn = resultColumnOf(layout);
  const resultCells = (cells: Row['cells']): ResultCells => ({
    f: (cells[roles.get('f') ?? -1] ?? '').toLowerCase(),
    value: cells[roles.get('value') ?? -1] ?? '',
    result: cells[resultColumn?.at ?? -1] ?? '',
  });
  const hasOwnColumn = resultColumn !== undefined && resultColumn.at !== roles.get('type');
  const all = hasOwnColumn ? rows.map(({ cells }) => resultCells(cells)) : [];
  const wins = resultWins(
    all.filter(({ f }) => queryFunctions.has(f) && f !== 'list'),
    all.filter(({ f }) => !queryFunctions.has(f)),
    resultColumn?.name ?? '',
  );
  // A column that has only the outcomes of writes may have the results of reads.
  const written = new Set(hasResults ? rows.map(({ cells }) => resultCells(cells).value) : []);
  written.delete('');
  const isAbsentKey = absentKeyTest(rows.map(({ cells }) => cells[roles.get('key') ?? -1] ?? ''));
  return rows.map(({ line, cells }, row) => {
    const cell = (role: Role): string => cells[roles.get(role) ?? -1] ?? '';
    const known = (role: Role): string => (isPlaceholder(cell(role)) ? '' : cell(role));
    const f = cell('f').toLowerCase();
    if (f === '') throw new FormatError('f is missing; expected a function such as read or write', { line });
    // Without a column for the function, the column of the outcome was read as one.
    if (outcomes.has(f)) {
      const message = `f is ${f}, which is an outcome; add an f column with read, write and so on`;
      throw new FormatError(message, { line });
    }
    const isWrittenValue = queryFunctions.has(f) && cell('value') === '' && written.has(cell('type'));
    const hasResultAsType = hasResults && (/^[[{]/.test(cell('type')) || isWrittenValue);
    const outcome = hasResultAsType
      ? ''
      : known('type')
          .toLowerCase()
          .replace(/^(\d{3})[.,]0+$/, '$1');
    const status = hasResults && /^\d/.test(outcome) ? undefined : statusOutcome(outcome);
    const type = outcomes.get(outcome) ?? status;
    const error = errorOf(known('error'), (status ?? 'ok') === 'ok' ? '' : outcome);
    if (type === undefined && outcome !== '') {
      const allowed = hasResults
        ? 'add a type column with ok, fail or info, so that this one can hold results'
        : 'expected ok, fail (it definitely had no effect) or info (the outcome is unknown)';
      throw new FormatError(`${bare(typeName)} is ${bare(cell('type'))}; ${allowed}, ${mapAdvice}`, { line });
    }
    const texts = extras.map(({ at, name }) => [name, cells[at] ?? ''] as const);
    if (hasResultAsType) texts.push([typeName, cell('type')]);
    const result = hasOwnColumn || hasResultAsType ? (cells[resultColumn?.at ?? -1] ?? '') : '';
    // What a query returned is read like the values that were written. Only a list has an argument too.
    const isWinner = hasOwnColumn && wins(resultCells(cells));
    const isStatus =
      !/^[[{]/.test(result) && isAcknowledgement(result) && !(isWinner && /^(?:|true)$/i.test(result));
    const isQueryResult = queryFunctions.has(f) && !isStatus && start !== undefined;
    const isValue = isQueryResult && f !== 'list' && (cell('value') === '' || isWinner);
    const isOutput = isQueryResult && f === 'list';
    const fields = texts
      .filter(
        ([name, text]) =>
          text !== '' && !isPlaceholder(text) && !((isValue || isOutput) && name === resultColumn?.name),
      )
      .map(([name, text]): [string, Json] => [name, readCell(text, name, row)]);
    // For these functions, true and false are what the call returned.
    const isResult =
      hasResults &&
      error === '' &&
      /^(?:true|false)$/.test(outcome) &&
      (conditionalCalls.has(f) || f === 'contains');
    if (isResult) fields.push([typeName, outcome === 'true']);
    const value = isValue ? result : cell('value');
    const code = error === '' && type !== undefined && type !== 'ok' && isErrorCell(f, value) ? value : error;
    const ownType = isResult ? 'ok' : (type ?? outcomeOfError(f, error));
    // No object spread here: it takes several times the time and memory.
    return {
      line,
      cells,
      client: known('process'),
      f,
      key: isAbsentKey(cell('key')) ? '' : cell('key'),
      node: known('node'),
      error: code,
      value,
      isValueResult: isValue,
      output: isOutput ? readCell(result, resultColumn?.name ?? '', row) : undefined,
      ext: fields.length === 0 ? undefined : Object.fromEntries(fields),
      type: ownType,
      isDisputed: fields.some((field) =>
        otherOutcome({ f, type: ownType ?? 'ok', error: { code } }, ...field),
      ),
      isIndeterminate: outcome === '' || vagueFailures.includes(outcome),
    };
  });
}

/** The text in the error column, or else the status of a call that did not succeed. An unknown text does not hide a refusal. */
function errorOf(text: string, status: string): string {
  const code = status.endsWith('mismatch') ? 'cas-mismatch' : status;
  if (text === '' || saysNoError(text)) return code;
  const hidesRefusal = meaningOf({ code }) === 'rejected' && meaningOf({ code: text }) === undefined;
  return hidesRefusal ? `${code}: ${text}` : text;
}

/** For a call without an outcome. Only a read's error for an absent key is known to be definite. */
function outcomeOfError(f: string, error: string): OpType | undefined {
  if (error === '') return undefined;
  return queryFunctions.has(f) && meaningOf({ code: error }) === 'absent' ? 'fail' : 'info';
}

/** What programs write in place of an error if there was none. */
function saysNoError(text: string): boolean {
  return /^(?:ok|success|<nil>|false|0)$/i.test(text);
}

export function isPlainWrite(f: string): boolean {
  return f === 'write' || f === 'put' || f === 'set';
}

/** Whether the value of a call that did not succeed is an error such as "not found", which may be an answer. */
export function isErrorCell(f: string, text: string): boolean {
  const isWords = /[a-z]/i.test(text) && !isPlaceholder(text);
  return isWords && ['read', 'get', 'dequeue', 'pop'].includes(f) && mayBeNothing(meaningOf({ code: text }));
}

export type ValueCell = Pick<TableCall, 'line' | 'client' | 'f' | 'type' | 'value' | 'isDisputed'>;

/** A failed read may have an error in place of its result. */
export function isUnanswered({ f, type, isDisputed }: ValueCell): boolean {
  return (type === 'fail' || type === 'info') && isDisputed !== true && queryFunctions.has(f);
}

/** The value of each call. Throws a FormatError if a cell is ambiguous. `notes` receive the assumptions that were made. */
export function valuesOf(
  calls: readonly ValueCell[],
  mayHaveCommas: boolean,
  hasCommas: boolean | undefined,
  notes: string[],
  reading: Reading,
): (Json | undefined)[] {
  const withArguments = new Set(
    calls.flatMap(({ f, value }) =>
      value === '' || (isPlaceholder(value) && !isPlainWrite(f)) || queryFunctions.has(f) ? [] : [f],
    ),
  );
  /** A placeholder such as NULL is not an argument either, if the function never has one. */
  const isAbsent = ({ f, value }: ValueCell): boolean =>
    value === '' || (isPlaceholder(value) && !withArguments.has(f));
  const answered = calls.filter((call) => call.client !== 'nemesis' && !isUnanswered(call));
  const given = answered.filter((call) => !isAbsent(call));
  const placeholders = answered.filter(
    (call) => isAbsent(call) && call.value !== '' && queryFunctions.has(call.f),
  );
  checkPlaceholders(placeholders, given, notes);
  const typed = new ValueReader(
    given,
    mayHaveCommas,
    hasCommas,
    appendsStrings(given) ? 'strings' : 'inferred',
  );
  const merged = typed.findMerged(given.filter(({ f }) => !queryFunctions.has(f)));
  const example = merged?.map(({ line, value }) => `line ${line} has ${bare(value)}`).join(', and ');
  const isText = example !== undefined && reading.assumes('numbersAreText', example);
  const reader = isText ? new ValueReader(given, mayHaveCommas, hasCommas, 'verbatim') : typed;
  return calls.map((call) => {
    if (isAbsent(call) || isUnanswered(call)) return undefined;
    return call.client === 'nemesis' ? call.value : reader.read(call);
  });
}

/** Appends build a string, even of digits, if a read returns something other than a list. */
function appendsStrings(cells: readonly ValueCell[]): boolean {
  const results = cells.filter(({ f }) => queryFunctions.has(f));
  return (
    cells.some(({ f }) => f === 'append') &&
    results.length > 0 &&
    !results.some(({ value }) => /^[[({]/.test(value))
  );
}

/** A read of a placeholder such as NULL is a read of an absent key. If the same text was also written, its meaning is ambiguous. */
function checkPlaceholders(marked: readonly ValueCell[], given: readonly ValueCell[], notes: string[]): void {
  const [first] = marked;
  if (first === undefined) return;
  const texts = new Set(marked.map(({ value }) => value.toLowerCase()));
  const written = given.find((cell) =>
    [cell.value, ...listedStrings(cell)].some((each) => texts.has(each.toLowerCase())),
  );
  const text = bare(first.value);
  if (written !== undefined) {
    throw new FormatError(
      `value is ${text}, which line ${written.line} also writes; leave the cell empty if the key was absent, or write """${text}""" for the string`,
      { line: first.line },
    );
  }
  notes.push(noteOfPlaceholders({ count: marked.length, line: first.line, text: first.value }));
}

export function noteOfPlaceholders(found: {
  readonly count: number;
  readonly line: number;
  readonly text: string;
}): string {
  const { count, line, text } = found;
  const subject = count === 1 ? 'a value' : `${count} values`;
  const verb = count === 1 ? 'is' : 'are';
  return `${subject} such as ${bare(text)} (line ${line}) ${verb} treated as absent`;
}

/** The calls with all other columns as fields. */
export function withAllFields(
  calls: readonly TableCall[],
  { columns }: TableLayout,
  valueOf: CellReader,
): TableCall[] {
  const others = columns.others.filter(({ name }) => !isOpField(name));
  return calls.map((call, row) => {
    const fields = others.flatMap(({ at, name }) => {
      const text = call.cells[at] ?? '';
      return text === '' ? [] : [[name, valueOf(text, name, row)] as const];
    });
    return fields.length === 0 ? call : { ...call, ext: { ...call.ext, ...Object.fromEntries(fields) } };
  });
}
