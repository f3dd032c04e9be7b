// Detects the formats of session-based transaction checkers from their first characters.

import type { Buffer } from 'node:buffer';
import { FormatError } from '../../history/history-file-error.ts';
import { textOfBytes } from '../readers/text-of-bytes.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { readDbcop } from './read-dbcop.ts';
import { readOperationLines } from './read-operation-lines.ts';
import { readAwditTest, readDbcopText } from './read-session-text.ts';

type Reader = (text: string, history: ImportedHistory) => void;

const readers: readonly (readonly [beginning: RegExp, read: Reader])[] = [
  [/^[rw]\s*\(/i, readOperationLines],
  [/^[rw] +\d+ +\d+\s/, readAwditTest],
  [/^\[\s*[A-Za-z_]\w*(?::=|==)/, readDbcopText],
  // In JSON, only sessions are lists of lists.
  [/^\[\s*\[\s*[\]{]/, readDbcop],
  [/^\{[^[\]]*"data"\s*:\s*\[\s*\[/, readDbcop],
];

function readerOf(text: string): Reader | undefined {
  const content = text.replace(/^\ufeff?(?:\s*(?:\/\/|# ).*\n)*\s*/, '');
  return readers.find(([beginning]) => beginning.test(content))?.[1];
}

/** Whether a file with this beginning has sessions of transactions. */
export function hasSessions(beginning: string): boolean {
  return readerOf(beginning) !== undefined;
}

/** Throws a FormatError, or a HistoryFileError. */
export function readSessions(bytes: Buffer, history: ImportedHistory): void {
  const text = textOfBytes(bytes);
  const read = readerOf(text);
  if (read === undefined) {
    const allowed = "lines such as w(key,value,session,transaction), or dbcop's JSON";
    throw new FormatError(`found no transaction sessions; expected ${allowed}`);
  }
  read(text, history);
}
