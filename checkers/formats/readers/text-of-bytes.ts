// Decodes a file that is read whole, and converts offsets in it to lines and columns.

import { type Buffer, constants, isUtf8 } from 'node:buffer';
import { FormatError, type Place } from '../../history/history-file-error.ts';

/**
 * Throws a FormatError if the bytes are not UTF-8. A truncated last character is dropped. The bytes begin on
 * `line`.
 */
export function textOfBytes(bytes: Buffer, line = 1): string {
  requireStringSize(bytes);
  // A byte order mark can only be at the beginning.
  if (line > 1 && isUtf8(bytes)) return bytes.toString();
  try {
    const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: line > 1 });
    return decoder.decode(bytes, { stream: true });
  } catch {
    const place = { line: line + countValidUtf8Lines(bytes), column: 1 };
    throw new FormatError('invalid UTF-8; save the file as UTF-8', place);
  }
}

/** Throws a FormatError if the bytes do not fit in a string. */
export function requireStringSize(bytes: Buffer): void {
  if (bytes.length > constants.MAX_STRING_LENGTH)
    throw new FormatError('larger than 512 MB; a file this large must have one JSON or EDN op per line');
}

export function countValidUtf8Lines(bytes: Buffer): number {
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
