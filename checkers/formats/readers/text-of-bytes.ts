// Decodes a file that is read whole, and converts offsets in it to lines and columns.

import { type Buffer, constants, isUtf8 } from 'node:buffer';
import { FormatError, type Place } from '../../history/history-file-error.ts';

/** The one message for bytes that cannot be decoded. */
export const notText =
  'cannot be read as text; save it as UTF-8 (a workbook as CSV), or unpack it if it is an archive other than gzip';

/**
 * Throws a FormatError if the bytes are not UTF-8. A truncated last character is dropped. The bytes begin on
 * `line`.
 */
export function textOfBytes(bytes: Buffer, line = 1): string {
  // A byte order mark can only be at the beginning.
  if (line > 1 && isUtf8(bytes)) return bytes.toString();
  return decode(bytes, line, { stream: true });
}

/** Like {@link textOfBytes}, for a format whose reader would not notice a truncated last character. */
export function wholeText(bytes: Buffer): string {
  return decode(bytes, 1, { stream: false });
}

function decode(bytes: Buffer, line: number, options: { readonly stream: boolean }): string {
  requireStringSize(bytes.length);
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: line > 1 }).decode(bytes, options);
  } catch {
    throw new FormatError(notText, { line: line + countValidUtf8Lines(bytes), column: 1 });
  }
}

/** Throws a FormatError if this many bytes do not fit in a string. */
export function requireStringSize(length: number): void {
  if (length > constants.MAX_STRING_LENGTH)
    throw new FormatError('larger than 512 MB; a file this large must have one JSON or EDN op per line');
}

function countValidUtf8Lines(bytes: Buffer): number {
  let start = 0;
  for (let lines = 0; ; lines++) {
    const end = bytes.indexOf(10, start);
    if (end === -1 || !isUtf8(bytes.subarray(start, end))) return lines;
    start = end + 1;
  }
}

/** Converts offsets in a text to lines and columns. Offsets must be queried in increasing order. */
export class TextPlaces {
  readonly #text: string;
  #line: number;
  #start = 0;
  #next: number;

  constructor(text: string, line = 1) {
    this.#text = text;
    this.#line = line;
    this.#next = this.#lineAfter(0);
  }

  of(at: number): Place {
    for (; this.#next <= at; this.#next = this.#lineAfter(this.#start)) {
      this.#line++;
      this.#start = this.#next;
    }
    return { line: this.#line, column: at - this.#start + 1 };
  }

  #lineAfter(from: number): number {
    return this.#text.indexOf('\n', from) + 1 || Infinity;
  }
}

export function placeIn(text: string, at: number, line = 1): Place {
  return new TextPlaces(text, line).of(at);
}
