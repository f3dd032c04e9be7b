// Streams files of any size that have one op per line. Typical lines are read without allocating an object.

import { Buffer, isUtf8 } from 'node:buffer';
import { requireStringSize, textOfBytes } from '../readers/text-of-bytes.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { FALLBACK } from './form-reader.ts';

const newline = 10;

/** How the lines of a format are read. */
export interface LineFormat {
  /** The fast path: adds the op on the line that begins at `start`; see {@link LineReader.read}. */
  readFast(bytes: Buffer, view: DataView, start: number): number;
  /**
   * Adds the op on a line; returns false if the line is not self-contained. Throws a FormatError or a
   * HistoryFileError.
   */
  readLine(text: string, line: number): boolean;
  /**
   * Reads the rest of the file, starting at the first line that is not self-contained, or at the last line.
   */
  readRest(text: string, line: number): void;
  /** Decodes a line. By default, invalid UTF-8 is rejected. */
  readonly textOf?: (bytes: Buffer) => string;
}

export class OperationLines {
  readonly history: ImportedHistory;
  readonly #format: LineFormat;
  #line = 1;
  /** The start of the unfinished line, or everything since the first line that is not self-contained. */
  #buffered: Uint8Array[] = [];
  #bufferedBytes = 0;
  #isMultiline = false;

  constructor(history: ImportedHistory, format: LineFormat) {
    this.history = history;
    this.#format = format;
  }

  /** The caller may reuse the chunk afterwards. */
  push(chunk: Uint8Array): void {
    const first = this.#buffered.length === 0 ? 0 : chunk.indexOf(newline) + 1;
    const end = this.#isMultiline ? 0 : chunk.lastIndexOf(newline) + 1;
    if (end > 0) {
      if (first > 0) this.#read(this.#takeBuffered(chunk.subarray(0, first)));
      this.#read(Buffer.from(chunk.buffer, chunk.byteOffset + first, end - first));
    }
    if (end < chunk.length) this.#hold(chunk.subarray(end));
  }

  end(): void {
    this.#format.readRest(this.#textOf(this.#takeBuffered()), this.#line);
  }

  #hold(bytes: Uint8Array): void {
    this.#bufferedBytes += bytes.length;
    requireStringSize(this.#bufferedBytes);
    this.#buffered.push(Buffer.from(bytes));
  }

  #takeBuffered(...more: readonly Uint8Array[]): Buffer {
    this.#bufferedBytes = 0;
    return Buffer.concat([...this.#buffered.splice(0), ...more]);
  }

  /** `bytes` are complete lines. */
  #read(bytes: Buffer): void {
    if (this.#isMultiline) {
      this.#hold(bytes);
      return;
    }
    const { history } = this;
    const format = this.#format;
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    const isValidUtf8 = isUtf8(bytes);
    let isFast = false;
    for (let start = 0; start < bytes.length; this.#line++) {
      const next = isValidUtf8 ? format.readFast(bytes, view, start) : FALLBACK;
      const wasFast = isFast;
      isFast = next !== FALLBACK;
      if (isFast) {
        if (!wasFast) history.startAt({ line: this.#line, column: 1 }, history.builder.length - 1);
        start = next;
      } else {
        const end = bytes.indexOf(newline, start);
        if (this.#readLine(bytes.subarray(start, end))) start = end + 1;
        else {
          this.#isMultiline = true;
          this.#hold(bytes.subarray(start));
          return;
        }
      }
    }
  }

  #readLine(bytes: Buffer): boolean {
    const text = this.#textOf(bytes);
    return /^[ \t\r]*$/.test(text) || this.#format.readLine(text, this.#line);
  }

  #textOf(bytes: Buffer): string {
    return this.#format.textOf?.(bytes) ?? textOfBytes(bytes, this.#line);
  }
}
