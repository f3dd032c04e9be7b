// The fast path for typical files with one operation per row or record: reads the calls directly from the bytes, without allocating an
// object or a string per call. Other files fall back on read-table.ts and call-records.ts, which also report errors. So does
// every file that a step in records/structs/ might change.

import { Buffer, isUtf8 } from 'node:buffer';
import { ABSENT, FAIL, INFO, typeCode } from '../../history/columns.ts';
import { FormatError } from '../../history/history-file-error.ts';
import { KeyNumbers } from '../../history/key-numbers.ts';
import { isJsonObject } from '../../json.ts';
import { roleOf } from '../fields/field-roles.ts';
import { outcomes } from '../fields/stated-outcome.ts';
import { mayBeAnswer } from '../records/structs/flags.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { addCalls, indeterminateCallsNote, makeTimesRelative } from '../table/add-calls.ts';
import { type CallColumns, callColumns, firstCalls } from '../table/call-columns.ts';
import { isZeroValue } from '../table/query-results.ts';
import { callsOf, isErrorCell, isPlainWrite, queryFunctions } from '../table/table-calls.ts';
import { isResultColumn, plainName, type Role, type TimeColumn, type Unit } from '../table/table-columns.ts';
import { countDropped, isMetadata } from '../table/table-extras.ts';
import type { TableLayout } from '../table/table-layout.ts';
import { isPlaceholder } from '../table/table-values.ts';
import { memo, type ScannedRows, UnusualRows } from './scanned-rows.ts';
import { ScannedTimes } from './scanned-times.ts';

/** The position of each column; -1 if there is none. */
type Positions = Readonly<Record<Role, number> & Record<'start' | 'end', TimeColumn>>;

/** What the function, the type and the error of a row mean together. */
interface Outcome {
  readonly name: string;
  /** Dictionary numbers. */
  readonly f: number;
  readonly error: number;
  readonly type: number;
  /** Whether a missing end is an error. */
  readonly needsEnd: boolean;
  readonly isIndeterminate: boolean;
  /** A failed read may have an error in place of its result. */
  readonly isUnanswered: boolean;
}

/** Opens valid UTF-8. Undefined for an unusual file. */
type OpenRows = (bytes: Buffer) => ScannedRows | undefined;

/**
 * Returns false, and adds nothing, if the file is unusual. Clears `file.bytes` once they are no longer needed, since the calls take as
 * much memory again. Throws a FormatError.
 */
export function addScannedCalls(file: { bytes: Buffer }, open: OpenRows, history: ImportedHistory): boolean {
  const calls = isUtf8(file.bytes) ? unlessUnusual(() => scanCalls(file.bytes, open, history)) : undefined;
  if (calls === undefined) return false;
  // Calls that take no time may raise a question, for which the file is read again.
  if (!calls.start.some((time, call) => time === calls.end[call])) file.bytes = Buffer.alloc(0);
  addCalls(calls, history);
  return true;
}

function scanCalls(
  bytes: Buffer,
  open: OpenRows,
  history: ImportedHistory,
  unit?: Unit,
): CallColumns | undefined {
  const rows = open(bytes);
  if (rows === undefined) return undefined;
  const scanner = new CallScanner(rows, history, unit);
  scanner.scan();
  const betterUnit = unit === undefined ? scanner.betterUnit : undefined;
  return betterUnit === undefined ? scanner.finish() : scanCalls(bytes, open, history, betterUnit);
}

export function unlessUnusual<Result>(scan: () => Result): Result | undefined {
  try {
    return scan();
  } catch (error) {
    if (error instanceof UnusualRows || error instanceof FormatError) return undefined;
    throw error;
  }
}

/** Throws UnusualRows unless each column has a role, or cannot change a verdict. */
export function positionsOf({ columns: { roles, start, end, others } }: TableLayout): Positions {
  if (start === undefined || end === undefined || !others.every(({ name }) => isMetadata(name)))
    throw new UnusualRows();
  const absent = { process: -1, f: -1, key: -1, value: -1, type: -1, node: -1, error: -1 };
  return { ...absent, ...Object.fromEntries(roles), start, end };
}

class CallScanner {
  readonly #rows: ScannedRows;
  readonly #history: ImportedHistory;
  readonly #times: ScannedTimes;
  readonly #calls: CallColumns;
  readonly #keys: KeyNumbers;
  #layout: TableLayout;
  #at: Positions;
  #count = 0;
  #absentKeys = 0;
  #hasStatedSuccess = false;
  /** Whether a flag such as `ok` is false for every write; undefined before the first. */
  #areWritesUnflagged: boolean | undefined;
  readonly #indeterminate = { count: 0, line: 0 };

  readonly #known = memo((cell) => (isPlaceholder(this.#rows.textOf(cell)) ? ABSENT : cell));
  readonly #outcomes = memo((f) => memo((type) => memo((error) => this.#outcomeOf(f, type, error))));
  readonly #keyOf = memo((cell) => {
    // Placeholders that differ are keys.
    if (this.#known(cell) === ABSENT && ++this.#absentKeys > 1) throw new UnusualRows();
    return this.#keys.of(this.#known(cell));
  });
  readonly #nodeOf = memo((cell) =>
    this.#history.builder.dictionary.intern(this.#rows.textOf(this.#known(cell)) || undefined),
  );

  constructor(rows: ScannedRows, history: ImportedHistory, unit?: Unit) {
    this.#rows = rows;
    this.#history = history;
    this.#layout = rows.layout;
    this.#at = positionsOf(rows.layout);
    this.#times = new ScannedTimes(rows, this.#namedUnit ?? unit);
    this.#calls = callColumns(rows.maxRows());
    this.#keys = new KeyNumbers(history.builder.dictionary);
  }

  get #namedUnit(): Unit | undefined {
    return this.#at.start.unit ?? this.#at.end.unit;
  }

  /** The unit of the times, if the first one suggested another. */
  get betterUnit(): Unit | undefined {
    const { unit, likelyUnit } = this.#times;
    return this.#namedUnit === undefined && likelyUnit !== unit ? likelyUnit : undefined;
  }

  scan(): void {
    const mayBeOutcome = ({ at }: { at: number }): boolean => outcomes.has(this.#rows.textAt(at));
    while (this.#rows.next()) {
      if (this.#rows.layout !== this.#layout) this.#at = positionsOf((this.#layout = this.#rows.layout));
      if (this.#count === 0 && this.#layout.columns.others.some(mayBeOutcome)) throw new UnusualRows();
      this.#add(this.#count++);
    }
  }

  finish(): CallColumns {
    const [rows, history] = [this.#rows, this.#history];
    const calls = firstCalls(this.#calls, this.#count);
    makeTimesRelative(calls);
    const note = rows.settleValues(calls, this.#times.hasDecimals);
    if (this.#areWritesUnflagged === true || this.#mayHideValues(calls)) throw new UnusualRows();
    history.notes.push(
      ...(note === undefined ? [] : [note]),
      ...this.#times.unitNotes([this.#at.start, this.#at.end]),
    );
    const { count, line } = this.#indeterminate;
    if (count > 0) history.notes.push(indeterminateCallsNote(count, line));
    history.areSuccessesAssumed = !this.#hasStatedSuccess;
    countDropped(rows.layout, (at) => rows.filledCells[at]!, history);
    return calls;
  }

  /** Whether the values may be structs, or the results of reads may be in another column. */
  #mayHideValues({ f, value }: CallColumns): boolean {
    const [rows, { header, columns }] = [this.#rows, this.#layout];
    const isStruct = (id: number): boolean => id >= 0 && isJsonObject(rows.dictionary.get(id));
    if (plainName(header.cells[this.#at.value] ?? '') !== 'value' && value.some(isStruct)) return true;
    const hasResult = (id: number, call: number): boolean =>
      queryFunctions.has(rows.textOf(f[call]!)) && !isZeroValue(rows.textOf(id));
    return columns.others.length > 0 && !value.some(hasResult);
  }

  #add(call: number): void {
    const rows = this.#rows;
    const at = this.#at;
    const calls = this.#calls;
    const outcome = this.#outcomes(rows.cell(at.f))(rows.cell(at.type))(rows.cell(at.error));
    const start = this.#times.start(at.start);
    const hasEnd = rows.from[at.end.at]! < rows.to[at.end.at]!;
    // The end of an operation with an unknown outcome is ignored, but must be a well-formed time.
    const until = hasEnd ? this.#times.read(at.end) : Number.NaN;
    const end = outcome.type === INFO ? Number.NaN : until;
    if (end < start || (!hasEnd && outcome.needsEnd)) throw new UnusualRows();
    const mayHaveError = outcome.isUnanswered && outcome.error === ABSENT && at.value !== -1;
    if (mayHaveError && isErrorCell(outcome.name, rows.textAt(at.value))) throw new UnusualRows();
    if (outcome.isIndeterminate && this.#indeterminate.count++ === 0) this.#indeterminate.line = rows.line;
    calls.line[call] = rows.line;
    calls.client[call] = this.#known(rows.cell(at.process));
    calls.f[call] = outcome.f;
    calls.key[call] = this.#keyOf(rows.cell(at.key));
    calls.node[call] = this.#nodeOf(rows.cell(at.node));
    calls.value[call] = outcome.isUnanswered || at.value === -1 ? ABSENT : rows.value(at.value);
    if (outcome.error !== ABSENT) calls.error.set(call, outcome.error);
    calls.type[call] = outcome.type;
    calls.start[call] = start;
    calls.end[call] = end;
  }

  /** Asks the slower reader about a row with only these cells. */
  #outcomeOf(f: number, type: number, error: number): Outcome {
    const [rows, at, { dictionary }] = [this.#rows, this.#at, this.#history.builder];
    const names = this.#layout.header.cells;
    // In a result column, a word such as true or pending may be what the call returned.
    if (isResultColumn(names[at.type] ?? '') && !/^(?:ok|fail|info|)$/i.test(rows.textOf(this.#known(type))))
      throw new UnusualRows();
    const given = new Map([
      [at.f, f],
      [at.type, type],
      [at.error, error],
    ]);
    const cells = names.map((_, column) => rows.textOf(given.get(column) ?? ABSENT));
    const [call] = callsOf(this.#layout, [{ line: rows.line, cells }], (text) => text);
    if (call === undefined || call.type === 'invoke' || !/^\p{L}/u.test(call.f)) throw new UnusualRows();
    const flag = names[at.type] ?? '';
    if (roleOf(flag) === 'success') {
      const isUnexplained = call.type !== 'ok' && call.error === '' && mayBeAnswer(flag, call.f);
      if (isUnexplained || this.#known(type) === ABSENT) throw new UnusualRows();
      if (isPlainWrite(call.f))
        this.#areWritesUnflagged = this.#areWritesUnflagged !== false && call.type !== 'ok';
    }
    this.#hasStatedSuccess ||= call.type === 'ok';
    const code = typeCode[call.type ?? 'ok'];
    return {
      name: call.f,
      f: dictionary.intern(call.f),
      error: call.error === '' ? ABSENT : dictionary.intern({ code: call.error }),
      type: code,
      needsEnd: call.type === 'ok' || call.type === 'fail',
      isIndeterminate: code === INFO && call.isIndeterminate,
      isUnanswered: code >= FAIL && queryFunctions.has(call.f),
    };
  }
}
