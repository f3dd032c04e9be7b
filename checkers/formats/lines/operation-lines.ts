// Streams files of any size that have one op per line. Typical lines are read without allocating an object.

import { Buffer, isUtf8 } from 'node:buffer';
import { textOfBytes } from '../readers/text-of-bytes.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { OTHER } from './line-reader.ts';

const newline = 10;

/** How the lines of a format are read. */
export interface LineFormat {
  /** The fast path: adds the op on the line that begins at `start`; see {@link LineReader.read}. */
  readFast(bytes: Buffer, view: DataView, start: number): number;
  /** Adds what the line holds; false if it does not stand alone. Throws a FormatError, or a HistoryFileError. */
  readLine(text: string, line: number): boolean;
  /** Reads the rest of the file from the first line on that does not stand alone, or the last line. */
  readRest(text: string, line: number): void;
  /** By default, bytes that are not UTF-8 are refused. */
  readonly textOf?: (bytes: Buffer) => string;
}

export class OperationLines {
  readonly history: ImportedHistory;
  readonly #format: LineFormat;
  #line = 1;
  /** The beginning of the unfinished line. After a line that does not stand alone: everything from there on. */
  #held: Uint8Array[] = [];
  #hasOtherForm = false;

  constructor(history: ImportedHistory, format: LineFormat) {
    this.history = history;
    this.#format = format;
  }

  /** The chunk may be reused. */
  push(chunk: Uint8Array): void {
    const first = this.#held.length === 0 ? 0 : chunk.indexOf(newline) + 1;
    const end = this.#hasOtherForm ? 0 : chunk.lastIndexOf(newline) + 1;
    if (end > 0) {
      if (first > 0) this.#read(Buffer.concat([...this.#held.splice(0), chunk.subarray(0, first)]));
      this.#read(Buffer.from(chunk.buffer, chunk.byteOffset + first, end - first));
    }
    if (end < chunk.length) this.#held.push(Uint8Array.from(chunk.subarray(end)));
  }

  end(): void {
    this.#format.readRest(this.#textOf(Buffer.concat(this.#held.splice(0))), this.#line);
  }

  /** `bytes` are complete lines. */
  #read(bytes: Buffer): void {
    if (this.#hasOtherForm) {
      this.#held.push(Uint8Array.from(bytes));
      return;
    }
    const { history } = this;
    const format = this.#format;
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    const isText = isUtf8(bytes);
    let isRun = false;
    for (let start = 0; start < bytes.length; this.#line++) {
      const next = isText ? format.readFast(bytes, view, start) : OTHER;
      const wasRun = isRun;
      isRun = next !== OTHER;
      if (isRun) {
        if (!wasRun) history.startAt({ line: this.#line, column: 1 }, history.builder.length - 1);
        start = next;
      } else {
        const end = bytes.indexOf(newline, start);
        if (this.#readLine(bytes.subarray(start, end))) start = end + 1;
        else {
          this.#hasOtherForm = true;
          this.#held.push(Uint8Array.from(bytes.subarray(start)));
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
