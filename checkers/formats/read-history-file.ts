// Reads a history file in any supported format. A file that cannot be read exactly is an error and never leads to a verdict.

import { Buffer } from 'node:buffer';
import type { FileHandle } from 'node:fs/promises';
import { isTooLarge, requireHeapSpace, requireSystemMemory } from '../budget/heap-limit.ts';
import { groupedDigits } from '../grouped-digits.ts';
import { FormatError, HistoryFileError } from '../history/history-file-error.ts';
import type { LoadedHistory, ReadOptions } from '../history/history-reader.ts';
import { bare } from '../json-errors.ts';
import { openFile } from '../open-file.ts';
import { Reading } from '../readings/reading.ts';
import { FileDecoder } from './decode-file.ts';
import { formatOf, leadingComments, maxDetectionBytes } from './detect-format.ts';
import { EdnLines } from './lines/edn-lines.ts';
import { JsonLines } from './lines/json-lines.ts';
import { LogLines } from './lines/log-lines.ts';
import { type LineFormat, OperationLines } from './lines/operation-lines.ts';
import { readJsonItems } from './readers/read-json-items.ts';
import { requireStringSize, textOfBytes } from './readers/text-of-bytes.ts';
import { Mapping } from './records/map-records.ts';
import { formatToMap, readMappedLines, readMappedTable } from './records/map-text.ts';
import { type FormatName, titleOf } from './registry.ts';
import { ImportedHistory } from './rules/imported-history.ts';
import type { CodeStyle } from './rules/imported-value.ts';
import { withoutNullReads } from './rules/null-reads.ts';
import { withoutVersions } from './rules/remove-versions.ts';
import { addFlatRecords, beginsWithFlatRecord } from './scan/json-records.ts';
import { readSessions } from './sessions/read-sessions.ts';
import { readTable } from './table/read-table.ts';
import { assumedText, withRereading } from './text-readings.ts';

export { HistoryFileError } from '../history/history-file-error.ts';
export type { LoadedHistory, ReadOptions } from '../history/history-reader.ts';

/** Shorter texts need little memory. A small gzip file can expand to a long text. */
const MEMORY_CHECK_THRESHOLD_BYTES = 2 ** 28;
/** Estimated memory still needed per byte read so far: checking 3 GB of text takes up to 5.6 GB. */
const GROWTH_PER_BYTE = 0.5;

const lineFeed = 10;
const chunkBytes = 1024 * 1024;
/** Estimated heap use of the parsed values for each byte of a chunk. */
const HEAP_PER_BYTE = 4;

/**
 * Reads a file of any size, in chunks. Throws a HistoryFileError for a file that cannot be read, or only in several ways,
 * and for a history that cannot be checked.
 */
export async function readHistoryFile(path: string, options: ReadOptions = {}): Promise<LoadedHistory> {
  return checkable(assumedText(await readFileForConversion(path, options), path, options), path, options);
}

/**
 * Like {@link readHistoryFile}, but a history that cannot be checked is returned with an `ambiguity`, so that
 * it can still be converted.
 */
export async function readFileForConversion(path: string, options: ReadOptions = {}): Promise<LoadedHistory> {
  try {
    await using file = await openFile(path);
    return await readForConversion(chunksOf(file), path, options, (await file.stat()).size);
  } catch (error) {
    if (!isSystemError(error)) throw error;
    throw new HistoryFileError(path, undefined, describeSystemError(error), { cause: error });
  }
}

/** Reads the file in chunks, each valid until the next one is requested: one buffer is filled while the other is in use. */
export async function* chunksOf(file: FileHandle): AsyncGenerator<Uint8Array> {
  let [free, filled] = [Buffer.allocUnsafeSlow(chunkBytes), Buffer.allocUnsafeSlow(chunkBytes)];
  // Without a position, pipes can be read too.
  const read = async () => (await file.read(free, 0, chunkBytes, null)).bytesRead;
  let next = read();
  try {
    for (let length = await next; length > 0; length = await next) {
      [free, filled] = [filled, free];
      next = read();
      // Prevents an unhandled rejection. The later `await` throws the error.
      next.catch(() => {});
      yield filled.subarray(0, length);
    }
  } finally {
    await next.catch(() => {});
  }
}

/** Reads a history from chunks of bytes. `name` is the file name for messages. Throws a HistoryFileError. */
export async function readHistory(
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  name: string,
  options: ReadOptions = {},
): Promise<LoadedHistory> {
  return checkable(assumedText(await readForConversion(chunks, name, options), name, options), name, options);
}

/**
 * Like {@link readHistory}, but a history that cannot be checked is returned with an `ambiguity`, so that it
 * can still be converted.
 */
export async function readForConversion(
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  name: string,
  options: ReadOptions = {},
  size = 0,
): Promise<LoadedHistory> {
  const source = new Source(name, options, size);
  const decoder = new FileDecoder(name);
  let textBytes = 0;
  try {
    for await (const chunk of decoder.decode(chunks)) {
      textBytes += chunk.length;
      if (textBytes > MEMORY_CHECK_THRESHOLD_BYTES) requireSystemMemory(textBytes * GROWTH_PER_BYTE);
      requireHeapSpace(chunk.length * HEAP_PER_BYTE);
      source.push(chunk);
    }
    return decoder.isTruncated ? markTruncated(source.end({ isTruncated: true })) : source.end();
  } catch (error) {
    if (!isTooLarge(error)) throw error;
    const message = `is too large for the available memory: ${describeLimit(error as Error)}`;
    throw new HistoryFileError(name, undefined, message, { cause: error });
  }
}

/** V8's own messages do not name its limits. */
function describeLimit({ message }: Error): string {
  if (message.includes('maximum size exceeded'))
    return 'Node.js allows 16,777,216 entries in a table, and the file has more distinct values or extra fields; split it by key';
  if (message.includes('string length'))
    return 'Node.js allows 512 MB in one string; write one JSON or EDN op per line';
  if (message.includes(' MB ')) return message;
  return `${message} (this machine has ${groupedDigits(Math.round(process.availableMemory() / 2 ** 20))} MB of memory left)`;
}

/** The history in the readable part of truncated compressed data. */
function markTruncated(loaded: LoadedHistory): LoadedHistory {
  const { history, notes, truncated = { line: history.length + 1, text: '' }, reread } = loaded;
  return {
    ...loaded,
    notes: [...notes, 'the file is truncated; only the part that remains is checked'],
    truncated,
    ...(reread && { reread: (reading: Reading) => markTruncated(reread(reading)) }),
  };
}

/** Parses a history from text. `name` is the file name for messages. Throws a HistoryFileError. */
export function parseHistory(text: string, name: string, options: ReadOptions = {}): LoadedHistory {
  return checkable(assumedText(parseForConversion(text, name, options), name, options), name, options);
}

/** Like {@link readForConversion}, for text. */
export function parseForConversion(text: string, name: string, options: ReadOptions): LoadedHistory {
  const source = new Source(name, options);
  source.push(Buffer.from(text));
  return source.end();
}

/** The history as checkers expect it. Throws a HistoryFileError if it cannot be checked. */
export function checkable(recorded: LoadedHistory, name: string, options: ReadOptions): LoadedHistory {
  const { strict = false, nullIsValue = false } = options;
  const [damage] = strict ? recorded.notes : [];
  if (damage !== undefined) {
    const remedy = 'to check it anyway, pass the file itself with --model';
    throw new HistoryFileError(name, undefined, `is corrupt or was modified: ${damage}; ${remedy}`);
  }
  const loaded = withoutVersions(
    strict || nullIsValue ? recorded : withoutNullReads(recorded),
    name,
    options,
  );
  if (loaded.ambiguity !== undefined) throw loaded.ambiguity;
  return loaded;
}

type LineFormatName = 'jsonl' | 'edn' | 'jepsen-log';
/** Formats that are read as they arrive. */
const lineFormats: Readonly<Record<LineFormatName, new (history: ImportedHistory) => LineFormat>> = {
  jsonl: JsonLines,
  edn: EdnLines,
  'jepsen-log': LogLines,
};
/** Readers of whole files, which throw a FormatError or a HistoryFileError. JSON Lines are read whole if they begin with a flat record. */
const readers: Readonly<
  Record<
    Exclude<FormatName, 'edn' | 'jepsen-log'>,
    (file: { bytes: Buffer }, history: ImportedHistory) => void
  >
> = {
  jsonl: (file, history) => {
    if (addFlatRecords(file, history)) return;
    const lines = new OperationLines(history, new JsonLines(history));
    for (let at = 0; at < file.bytes.length; at += chunkBytes) {
      requireHeapSpace(chunkBytes * HEAP_PER_BYTE);
      lines.push(file.bytes.subarray(at, at + chunkBytes));
    }
    lines.end();
  },
  json: (file, history) => {
    if (!addFlatRecords(file, history)) readJsonItems(textOfBytes(file.bytes), 1, history);
  },
  csv: (file, history) =>
    history.mapping === undefined ? readTable(file, history) : readMappedTable(file.bytes, history),
  text: ({ bytes }, history) => readMappedLines(bytes, history),
  sessions: ({ bytes }, history) => readSessions(bytes, history),
};

function isLineFormat(format: FormatName): format is LineFormatName {
  return format in lineFormats;
}

const styles: Partial<Record<FormatName, CodeStyle>> = {
  jsonl: 'own',
  edn: 'keyword',
  'jepsen-log': 'keyword',
};

/** A low estimate, used to reserve room for all ops at once and avoid copying. */
const minBytesPerOp = 64;
const maxReservedOps = 2 ** 23;

/** Buffers chunks until the format is known, or until the end of the file if the format is not line-based. */
class Source {
  readonly #name: string;
  readonly #keyed: boolean | undefined;
  readonly #keepsFields: boolean;
  readonly #map: ReadOptions['map'];
  readonly #size: number;
  readonly #isStrict: boolean;
  #format: FormatName | undefined;
  #lines: OperationLines | undefined;
  #history: ImportedHistory | undefined;
  #buffer = Buffer.alloc(0);
  #bufferedBytes = 0;
  /** Whether JSON Lines are buffered for the fast path of flat records. */
  #hasFlatRecords = false;

  constructor(name: string, { format, keyed, strict, keepsFields = false, map }: ReadOptions, size = 0) {
    this.#map = map;
    this.#name = name;
    this.#size = size;
    this.#isStrict = strict === true;
    this.#keyed = keyed;
    this.#keepsFields = keepsFields;
    this.#format = strict === true ? 'jsonl' : format;
  }

  push(chunk: Uint8Array): void {
    this.#withErrorContext(() => {
      if (this.#lines !== undefined) {
        this.#lines.push(chunk);
        return;
      }
      this.#append(chunk);
      this.#format ??= this.#detectFormat(this.#bufferedBytes >= maxDetectionBytes);
      // Only these fast paths need no string.
      if (this.#format === 'csv' || this.#hasFlatRecords) return;
      requireStringSize(this.#bufferedBytes);
      if (this.#format === undefined || !isLineFormat(this.#format)) return;
      if (!chunk.includes(lineFeed) || hasCrLines(this.#beginning())) return;
      const isPlainJson = this.#format === 'jsonl' && !this.#keepsFields && this.#map === undefined;
      this.#hasFlatRecords = isPlainJson && beginsWithFlatRecord(this.#beginning());
      if (!this.#hasFlatRecords) this.#openLines(this.#format);
    });
  }

  /** Copies the chunk, because the source may reuse its buffer. */
  #append(chunk: Uint8Array): void {
    const length = this.#bufferedBytes + chunk.length;
    // The bytes will be decoded into a string on the heap.
    requireHeapSpace(2 * length);
    if (length > this.#buffer.length) {
      const isFirst = this.#bufferedBytes === 0;
      const larger = Buffer.allocUnsafeSlow(isFirst ? length : Math.max(this.#size, 2 * length));
      this.#buffer.copy(larger, 0, 0, this.#bufferedBytes);
      this.#buffer = larger;
    }
    this.#buffer.set(chunk, this.#bufferedBytes);
    this.#bufferedBytes = length;
  }

  #takeBuffered(): Buffer {
    const isConverted = this.#format !== 'csv' && hasCrLines(this.#beginning());
    const asRead = this.#buffer.subarray(0, this.#bufferedBytes);
    const held = isConverted ? Buffer.from(withLineFeeds(asRead.toString('latin1')), 'latin1') : asRead;
    this.#buffer = Buffer.alloc(0);
    if (!this.#isStrict && this.#format !== 'csv' && this.#format !== 'text') blankComments(held);
    return held;
  }

  #beginning(): string {
    return this.#buffer.toString('utf8', 0, Math.min(this.#bufferedBytes, maxDetectionBytes));
  }

  #openLines(format: LineFormatName): OperationLines {
    const history = this.#open(format);
    history.builder.reserve(Math.min(Math.ceil(this.#size / minBytesPerOp), maxReservedOps));
    const lines = new OperationLines(history, new lineFormats[format](history));
    this.#lines = lines;
    lines.push(this.#takeBuffered());
    return lines;
  }

  /** `isTruncated`: the rest of the file is missing. */
  end({ isTruncated = false } = {}): LoadedHistory {
    return this.#withErrorContext(() => {
      this.#format ??= this.#detectFormat(true) ?? 'jsonl';
      // Rows may be in any order, so the missing ones may be from any time.
      const missingRows = 'the file is truncated, so rows are missing; copy it again';
      if (isTruncated && (this.#format === 'csv' || this.#format === 'sessions'))
        throw new FormatError(missingRows);
      if (this.#map !== undefined && this.#format === 'sessions')
        throw new FormatError('--map needs a file of objects or rows');
      const loaded = isLineFormat(this.#format) ? this.#endLines(this.#format) : this.#endWhole(this.#format);
      if (isTruncated && loaded.hasWholeOperations === true) throw new FormatError(missingRows);
      return loaded;
    });
  }

  #endLines(format: LineFormatName): LoadedHistory {
    if (this.#hasFlatRecords) return this.#endWhole('jsonl');
    const lines = this.#lines ?? this.#openLines(format);
    lines.end();
    return lines.history.endStreamed(format);
  }

  #endWhole(format: keyof typeof readers): LoadedHistory {
    const file = { bytes: this.#takeBuffered() };
    const firstPass = new Reading();
    return withRereading(this.#readWhole(format, file, firstPass), firstPass, (reading) =>
      this.#withErrorContext(() => this.#readWhole(format, file, reading)),
    );
  }

  #readWhole(format: keyof typeof readers, file: { bytes: Buffer }, reading: Reading): LoadedHistory {
    const history = this.#open(format);
    history.reading = reading;
    readers[format](file, history);
    return history.end(format);
  }

  #open(format: FormatName): ImportedHistory {
    this.#history = new ImportedHistory(this.#name, styles[format] ?? 'string', this.#keyed);
    this.#history.keepsFields = this.#keepsFields;
    this.#history.mapping = this.#map && new Mapping(this.#map, this.#history.ignored);
    return this.#history;
  }

  /** Adds the file and the format to errors, since the format may have been detected wrongly. */
  #withErrorContext<T>(read: () => T): T {
    try {
      return read();
    } catch (thrown) {
      const error =
        thrown instanceof FormatError
          ? (this.#history?.error(thrown.message, thrown.place) ??
            new HistoryFileError(this.#name, undefined, thrown.message))
          : thrown;
      if (error instanceof HistoryFileError && this.#format !== undefined)
        error.message += ` (read as ${titleOf(this.#format)})`;
      throw error;
    }
  }

  #detectFormat(isWholeFile: boolean): FormatName | undefined {
    const beginning = withLineFeeds(this.#beginning());
    const format = formatOf(beginning, isWholeFile);
    return this.#map === undefined || format === undefined ? format : formatToMap(beginning, format);
  }
}

/** Such a file is not streamed, because the readers of lines look only for LF. */
function hasCrLines(beginning: string): boolean {
  return /^[^\r\n]*\r[^\n]/.test(beginning);
}

function withLineFeeds(text: string): string {
  return text.replaceAll(/\r(?!\n)/g, '\n');
}

/** Replaces leading comments with spaces, so that the lines keep their numbers. */
function blankComments(bytes: Buffer): void {
  const start = bytes.toString('utf8', 0, 3) === '\ufeff' ? 3 : 0;
  const comments = leadingComments(bytes.toString('latin1', start, maxDetectionBytes));
  bytes.write(comments.replaceAll(/[^\n]/g, ' '), start, 'latin1');
}

function isSystemError(error: unknown): error is NodeJS.ErrnoException {
  return error instanceof Error && 'code' in error;
}

function describeSystemError({ code, message }: NodeJS.ErrnoException): string {
  if (code === 'ENOENT') return "no such file; expected a history in JSON Lines or one of Jepsen's formats";
  if (code === 'EISDIR') return "is a directory; expected a history in JSON Lines or one of Jepsen's formats";
  return `cannot be read: ${bare(message)}; expected a history in JSON Lines or one of Jepsen's formats`;
}
