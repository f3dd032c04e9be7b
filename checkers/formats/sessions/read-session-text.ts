// Reads text formats with separator lines between sessions: dbcop's `[x:=1 y==2]`, and AWDIT's tests, with
// one operation per line.

import { FormatError } from '../../history/history-file-error.ts';
import { bare } from '../../json-errors.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import {
  addSessions,
  exactInteger,
  type SessionOperation,
  type SessionTransaction,
} from './session-transactions.ts';

const transaction = /\[([^[\]]*)\]\s*(!?)/g;
const event = /^([A-Za-z_]\w*)(:=|==)(\d+|\?)$/;

/** `[x:=1 y==2] [z==?]!`, with a line of dashes between sessions. Throws a FormatError, or a HistoryFileError. */
export function readDbcopText(text: string, history: ImportedHistory): void {
  const sessions: SessionTransaction[][] = [[]];
  for (const [line, content] of linesOf(text)) {
    if (/^-+$/.test(content)) {
      sessions.push([]);
      continue;
    }
    if (content.replaceAll(transaction, '').trim() !== '') throw unexpected(content, line, '[x:=1 y==2]');
    for (const [, events = '', mark] of content.matchAll(transaction)) {
      const operations = events.split(/\s+/).filter((each) => each !== '');
      sessions.at(-1)?.push({
        isCommitted: mark === '',
        operations: operations.map((each): SessionOperation => {
          const [, key = '', sign, version = ''] = event.exec(each) ?? [];
          const isWrite = sign === ':=';
          if (key === '' || (isWrite && version === '?')) throw unexpected(each, line, 'x:=1, x==1 or x==?');
          return { isWrite, key, value: version === '?' ? null : exactInteger(version), line };
        }),
      });
    }
  }
  addSessions(new Map(sessions.entries()), history);
}

/**
 * `w 0 1`, with a line of dashes between transactions and a line of equals signs between sessions. Throws a
 * FormatError or a HistoryFileError.
 */
export function readAwditTest(text: string, history: ImportedHistory): void {
  const sessions: SessionOperation[][][] = [[[]]];
  for (const [line, content] of linesOf(text)) {
    const [, name, key = '', value = ''] = /^([rw])\s+(\d+)\s+(\d+)$/.exec(content) ?? [];
    if (/^=+$/.test(content)) sessions.push([[]]);
    else if (/^-+$/.test(content)) sessions.at(-1)?.push([]);
    else if (name === undefined) throw unexpected(content, line, 'r KEY VALUE or w KEY VALUE');
    else {
      const operation = { isWrite: name === 'w', key: exactInteger(key), value: exactInteger(value), line };
      sessions.at(-1)?.at(-1)?.push(operation);
    }
  }
  const transactions = sessions.map((session) =>
    session
      .filter((operations) => operations.length > 0)
      .map((operations) => ({ isCommitted: true, operations })),
  );
  addSessions(new Map(transactions.entries()), history);
}

/** The numbered lines, without comments and empty lines. */
function linesOf(text: string): (readonly [line: number, content: string])[] {
  return text
    .split('\n')
    .map((whole, at) => [at + 1, whole.replace(/\/\/.*/, '').trim()] as const)
    .filter(([, content]) => content !== '');
}

function unexpected(found: string, line: number, allowed: string): FormatError {
  return new FormatError(`found ${bare(found)}; expected ${allowed}`, { line });
}
