// The import rules for histories from other tools, shared by all formats. Missing or unusual data is accepted with a note
// if it is unambiguous. Contradictions are errors with a location, and a history that cannot be checked gets an
// `ambiguity`.

import { NEMESIS } from '../../history/columns.ts';
import { missingInvocationAdvice } from '../../history/columns-builder.ts';
import { type History, HistoryBuilder, HistoryError, type NewOp } from '../../history/history.ts';
import { FormatError, HistoryFileError, type Place } from '../../history/history-file-error.ts';
import type { LoadedHistory } from '../../history/history-reader.ts';
import { splitKeys } from '../../history/keys.ts';
import { hasOperation } from '../../history/operation-kinds.ts';
import { ProcessRenumbering } from '../../history/process-lives.ts';
import { IgnoredCounts } from '../../ignored.ts';
import type { Json } from '../../json.ts';
import { bare, quoted } from '../../json-errors.ts';
import { Reading } from '../../readings/reading.ts';
import { OperationPlaces } from '../readers/operation-places.ts';
import type { Mapping } from '../records/map-records.ts';
import { formOf, isAmbiguousRecord, isWholeCall, type RecordForm } from '../records/record-form.ts';
import type { FormatName } from '../registry.ts';
import { Timestamps } from '../table/timestamps.ts';
import { withRereading } from '../text-readings.ts';
import { type Fields, type ImportedOperation, importOperation, marks } from './imported-operation.ts';
import type { CodeStyle } from './imported-value.ts';
import { findAmbiguousNil, firstKeyedRead } from './nil-pairs.ts';
import { processNotes } from './process-notes.ts';
import { withSourceMark } from './source-mark.ts';
import { askingAboutOrder, backwardNote } from './time-order.ts';

interface PlacedRecord {
  readonly fields: Fields;
  readonly place: Place;
}

export class ImportedHistory {
  readonly #name: string;
  readonly style: CodeStyle;
  /** Assumptions of the reader, one sentence each. */
  readonly notes: string[] = [];
  readonly ignored = new IgnoredCounts();
  /** Answers the questions that a reader comes across. */
  reading = new Reading();
  /** See `ReadOptions.map`. */
  mapping: Mapping | undefined;
  readonly renumbering = new ProcessRenumbering();
  readonly #times = new Timestamps();
  readonly #places = new OperationPlaces();
  /** The line of each op, from a reader that knows them all at once and does not call {@link startAt}. */
  lines: Int32Array | undefined;
  readonly builder = new HistoryBuilder(this.renumbering);
  #keyed: boolean | undefined;
  /** Set by a reader that assigns processes to calls that have none. */
  areClientsUnknown = false;
  /** See `LoadedHistory.guessedFunctions`. */
  guessedFunctions: string | undefined;
  /** See `LoadedHistory.areSuccessesAssumed`. */
  areSuccessesAssumed = false;
  /** See `LoadedHistory.hasOtherColumns`. */
  hasOtherColumns = false;
  /** Set by a reader whose times only number the events. */
  hasOnlyLineOrder = false;
  /** See `ReadOptions.keepsFields`. */
  keepsFields = false;
  /** The index of the last op in the file minus its position in the history. */
  #indexOffset = 0;
  #isRenumbered = false;
  #hasIndices = false;
  #hasRecords = false;
  #untimedFaults = 0;
  #truncated: LoadedHistory['truncated'];
  /** Undefined until a record decides it; null if records are events. */
  #form: RecordForm | null | undefined;
  /** The first records, while they leave the form open. */
  readonly #held: PlacedRecord[] = [];
  /** The records of a form that adds its calls at the end, for another reading. */
  readonly #records: PlacedRecord[] = [];
  /** By named process and function, the first `ok` that came before any invocation by that process. */
  readonly #uninvoked = new Map<string, Map<string, Place>>();
  /** Whether only per-process order is known, and not real-time order. Set before the first op. */
  hasSessionsOnly = false;
  #hasSessionsMark = false;
  #sourceMark: Json | undefined;
  /** Set by a reader that has found the lines to be in no order. */
  hasOnlyTimeOrder = false;

  /** `keyed` is detected if undefined. `name` is the file name for messages. */
  constructor(name: string, style: CodeStyle, keyed: boolean | undefined) {
    this.#name = name;
    this.style = style;
    this.#keyed = keyed;
  }

  /** Whether the next record is the first. */
  get mayUnwrapHistory(): boolean {
    return this.builder.length === 0 && !this.#hasRecords;
  }

  /** Adds a record of the file. Throws a HistoryFileError. */
  add(fields: Fields, place: Place): void {
    this.#hasRecords = true;
    if (this.mapping === undefined) return this.addRecord(fields, place);
    for (const record of this.mapping.apply(fields, place)) this.addRecord(record, place);
  }

  /** Like {@link add}, for a record that needs no mapping. */
  addRecord(fields: Fields, place: Place): void {
    if (this.#form === undefined && this.builder.length === 0) {
      if (isAmbiguousRecord(fields)) {
        this.#held.push({ fields, place });
        return;
      }
      if (isWholeCall(fields)) this.#form = formOf(fields);
      this.#addHeld();
    }
    this.#addInForm(fields, place);
  }

  #addHeld(): void {
    for (const { fields, place } of this.#held.splice(0)) this.#addInForm(fields, place);
  }

  #addInForm(fields: Fields, place: Place): void {
    try {
      if (this.#form === undefined) this.#form = (this.builder.length === 0 && formOf(fields)) || null;
    } catch (error) {
      throw error instanceof FormatError ? this.error(error.message, place) : error;
    }
    if (this.#form?.end !== undefined) this.#records.push({ fields, place });
    if (this.#form) this.#form.add(fields, place, this);
    else this.addEvent(fields, place);
  }

  /** Throws a HistoryFileError. */
  addEvent(fields: Fields, place: Place): void {
    try {
      const op = importOperation(fields, this.style);
      if (this.hasSessionsOnly && !this.#hasSessionsMark) op.ext = { ...op.ext, [marks.order]: 'sessions' };
      this.#hasSessionsMark = this.hasSessionsOnly;
      if (this.builder.length === 0) this.#readMarks(fields);
      this.#checkIndex(op.index);
      this.startAt(place);
      const isUntimed = op.time === undefined;
      op.time = this.#times.next(op.time, this.builder.lastTime, this.builder.length);
      const isUnnamed = op.process === '';
      const overlaps = this.renumbering.whileOpen.count;
      if (typeof op.process === 'string') this.#resolveNamedProcess(op, op.process, place);
      if (isUntimed && op.process === 'nemesis') this.#untimedFaults++;
      // The time and the process have been converted to numbers above.
      this.builder.append(op as NewOp);
      if (isUnnamed && this.renumbering.whileOpen.count > overlaps) {
        throw new FormatError(
          'process is missing while two operations are in flight; give each op a process number or name',
        );
      }
    } catch (error) {
      if (error instanceof FormatError || error instanceof HistoryError) {
        throw this.error(error.message, place);
      }
      throw error;
    }
  }

  /**
   * Like {@link addEvent}, for an op whose fields are dictionary numbers. `index` and `time` are -1 if the
   * file has none. Returns false, and changes nothing, if the op needs {@link add}, which notes or rejects
   * unusual input.
   */
  addNumbers(
    index: number,
    type: number,
    process: number,
    time: number,
    f: number,
    key: number,
    node: number,
    value: number,
    error: number,
    found: number,
  ): boolean {
    const { builder } = this;
    const before = builder.lastTime;
    const offset = index === -1 ? this.#indexOffset - 1 : index - builder.length;
    if (this.mapping !== undefined || this.#held.length > 0) return false;
    if (this.#form || (index !== -1 && builder.length > 0 && offset < this.#indexOffset)) return false;
    const now = time < before ? before : time;
    const brokenRule = builder.appendNumbers(type, process, now, f, key, node, value, error, found);
    if (brokenRule !== undefined) return false;
    if (time < before || time === -1)
      this.#times.next(time === -1 ? undefined : time, before, builder.length - 1);
    if (time === -1 && process === NEMESIS) this.#untimedFaults++;
    if (index !== -1) this.#hasIndices = true;
    if (offset !== 0 || this.#indexOffset !== 0) this.#setOffset(offset, index !== -1);
    return true;
  }

  #setOffset(offset: number, isGiven: boolean): void {
    this.#indexOffset = offset;
    if (isGiven && offset !== 0) this.#isRenumbered = true;
  }

  /**
   * Records where an op begins, by default the next one. Later ops are assumed to be on the following lines.
   */
  startAt(place: Place, index = this.builder.length): void {
    this.#places.add(index, place);
  }

  #placeOf(index: number): Place {
    const line = this.lines?.[index];
    return line === undefined ? this.#places.of(index) : { line, column: 1 };
  }

  /**
   * Records that the file ends at `endLine`, inside an item that begins at `place`. Throws a HistoryFileError
   * unless this can be a truncated last op: an item with more lines than any op means damage in the middle of
   * the file.
   */
  cutOff(place: Place, endLine: number, text = ''): void {
    this.#addHeld();
    this.startAt(place);
    if (this.builder.length === 0 || endLine - place.line > this.#places.maxLines) {
      throw this.error('unexpected end of input; the item that starts here is incomplete', place);
    }
    this.#truncated = { line: place.line, text };
  }

  /** Throws a HistoryFileError. */
  end(format: FormatName): LoadedHistory {
    this.#addHeld();
    const form = this.#form;
    // From here on, the form adds plain events.
    this.#form = null;
    const { mapping } = this;
    mapping?.end();
    this.mapping = undefined;
    form?.end?.(this);
    if (this.builder.length === 0) {
      throw new HistoryFileError(this.#name, undefined, mapping?.whyEmpty ?? 'contains no operations');
    }
    const notes = [...this.notes, ...this.#notes()];
    let history = this.builder.build();
    if (this.hasOnlyLineOrder) history = history.withColumns({ time: new Float64Array(history.length) });
    this.#refuseUninvoked(history);
    const keyedBy = this.#keyed === undefined && this.style !== 'own' ? firstKeyedRead(history) : undefined;
    if (keyedBy !== undefined) {
      const { line } = this.#placeOf(keyedBy);
      notes.push(
        `line ${line} reads [key nil], so all values are treated as [key value] pairs; pass --no-keyed if they are not`,
      );
    }
    if (this.#keyed === true || keyedBy !== undefined) history = this.#split(history);
    const nil = this.style === 'own' ? undefined : findAmbiguousNil(history);
    const ambiguity = nil && this.error(nil.message, this.#placeOf(nil.index));
    const ignored = this.ignored.list();
    const loaded: LoadedHistory = {
      history,
      format,
      notes,
      ...(ignored.length === 0 ? {} : { ignored }),
      ...(this.lines === undefined ? {} : { hasWholeOperations: true }),
      ...(this.areClientsUnknown || this.renumbering.names.has('') ? { areClientsUnknown: true } : {}),
      ...(this.areSuccessesAssumed ? { areSuccessesAssumed: true } : {}),
      ...(this.hasOtherColumns ? { hasOtherColumns: true } : {}),
      ...(this.guessedFunctions === undefined ? {} : { guessedFunctions: this.guessedFunctions }),
      lineOf: (event) => this.#placeOf(event).line,
      ...(this.#truncated === undefined ? {} : { truncated: this.#truncated }),
      ...(ambiguity === undefined ? {} : { ambiguity }),
    };
    return askingAboutOrder(withSourceMark(loaded, this.#sourceMark), {
      times: this.#times,
      hasUntimedCalls: this.#times.missing > this.#untimedFaults,
      hasIndices: this.#hasIndices,
      hasOnlyTimeOrder: this.hasOnlyTimeOrder,
      error: (message) => this.error(message, undefined),
    });
  }

  /** Like {@link end}, for a file that was streamed, and so cannot be read again. */
  endStreamed(format: FormatName): LoadedHistory {
    const loaded = this.end(format);
    return withRereading(loaded, this.reading, (reading) => {
      const again = new ImportedHistory(this.#name, this.style, this.#keyed);
      again.keepsFields = this.keepsFields;
      again.reading = reading;
      for (const { fields, place } of this.#records) again.addRecord(fields, place);
      // The records no longer show what `--map` left out.
      return { ...again.end(format), ...(loaded.ignored && { ignored: loaded.ignored }) };
    });
  }

  error(message: string, place: Place | undefined): HistoryFileError {
    const isWholeLine = this.style === 'own' && place?.column === 1;
    return new HistoryFileError(
      this.#name,
      place?.line,
      this.mapping?.explain(message) ?? message,
      isWholeLine ? {} : { column: place?.column },
    );
  }

  #readMarks(first: Fields): void {
    this.#sourceMark = first.get(marks.source);
    const mark = first.get(marks.keyed);
    if (mark !== undefined && typeof mark !== 'boolean') {
      throw new FormatError(`${marks.keyed} is ${bare(JSON.stringify(mark))}; expected true or false`);
    }
    this.#keyed ??= mark;
  }

  /** Indexes must increase, but may start at any number: the file may be part of a longer history. */
  #checkIndex(index: number | undefined): void {
    const position = this.builder.length;
    if (index === undefined) {
      this.#indexOffset--;
      return;
    }
    this.#hasIndices = true;
    const before = position - 1 + this.#indexOffset;
    if (position > 0 && index <= before) {
      throw new FormatError(
        index === before
          ? `index ${index} appears twice; indices must be unique`
          : `index decreases from ${before} to ${index}; indices must increase`,
      );
    }
    this.#setOffset(index - position, true);
  }

  /**
   * A process with a name is a client if it invokes operations. Other named processes only report events and count as the
   * nemesis.
   */
  #resolveNamedProcess(op: ImportedOperation, name: string, place: Place): void {
    const isClient = !/nemesis/i.test(name) && (op.type === 'invoke' || this.renumbering.names.has(name));
    op.process = isClient ? this.renumbering.named(name) : 'nemesis';
    if (!isClient && name !== 'nemesis' && name !== '') op.ext = { [marks.process]: name, ...op.ext };
    if (isClient || op.type !== 'ok' || /nemesis/i.test(name) || name === '') return;
    const places = this.#uninvoked.get(name) ?? new Map<string, Place>();
    if (!places.has(op.f)) this.#uninvoked.set(name, places.set(op.f, place));
  }

  /** A process that completes the clients' calls, or any call if there is no client, is a client too. Its results must not go unchecked. */
  #refuseUninvoked(history: History): void {
    const otherFunctions = new Set<string>();
    const hasClients = hasOperation(history, () => true);
    for (const [name, places] of this.#uninvoked) {
      if (this.renumbering.names.has(name)) continue;
      for (const [f, place] of places) {
        if (!hasClients || (!otherFunctions.has(f) && hasOperation(history, (kind) => kind.f === f)))
          throw this.error(
            `process ${quoted(name)} completes ${bare(f)} without invoking it; ${missingInvocationAdvice(hasClients)}`,
            place,
          );
        otherFunctions.add(f);
      }
    }
  }

  #split(history: History): History {
    try {
      return splitKeys(history);
    } catch (error) {
      if (!(error instanceof HistoryError)) throw error;
      throw this.error(error.message, this.#placeOf(error.index));
    }
  }

  #notes(): string[] {
    const notes: string[] = [];
    const { missing, inexact, backward } = this.#times;
    if (this.hasSessionsOnly) {
      notes.push('the history has session order but no real-time order, so real-time levels are not checked');
    } else if (missing > 0) {
      const some = missing === 1 ? '1 op has no time' : `${missing} ops have no time`;
      const which = missing === this.builder.length ? 'no op has a time' : some;
      notes.push(`${which}, so line order is used`);
    }
    if (inexact > 0) notes.push('the times are not whole nanoseconds, so they show only the order of events');
    if (backward > 0) notes.push(backwardNote(backward));
    if (this.#isRenumbered) notes.push('indices are renumbered from 0');
    return [...notes, ...processNotes(this.renumbering, (index) => this.#placeOf(index).line)];
  }
}
