// Infers the format of a history file from its beginning.

import { isJsonLog, logLineOf } from './lines/log-line.ts';
import type { FormatName } from './registry.ts';
import { hasSessions } from './sessions/read-sessions.ts';
import { layoutOf } from './table/table-layout.ts';

/**
 * The format of a file by its beginning; undefined if more of the file is needed. Unknown content counts as JSON, whose reader gives
 * the error.
 */
export function formatOf(beginning: string, isWholeFile: boolean): FormatName | undefined {
  const whole = beginning.replace(/^\ufeff/, '').trimStart();
  const uncommented = whole.slice(leadingComments(whole).length).trimStart();
  // The header of a table may look like a comment.
  const text = /^[{[]/.test(uncommented) || layoutOf(whole) === undefined ? uncommented : whole;
  const mayContinue = !isWholeFile && beginning.length < maxDetectionBytes;
  const lineEnd = text.indexOf('\n');
  const line = lineEnd === -1 ? text : text.slice(0, lineEnd);
  if (isLogLine(line)) return 'jepsen-log';
  if (hasSessions(text)) return 'sessions';
  if (!/^[{[]/.test(text) && layoutOf(text) !== undefined) return 'csv';
  const [first, second, third] = text
    .slice(0, maxDetectionBytes)
    .replaceAll(/\s+/g, '')
    .slice(0, 3)
    .split('');
  if (first === undefined) return mayContinue ? undefined : 'jsonl';
  if (/[;#(]/.test(first)) return 'edn';
  if (first === '{') return ednOrJson(second, mayContinue, 'jsonl');
  if (first === '[' && second === '{') return ednOrJson(third, mayContinue, 'json');
  if (first === '[' && second === undefined && mayContinue) return undefined;
  if (first === '[') return /^[;#:(,]/.test(second ?? '') || /[\s[]:[a-z]/.test(line) ? 'edn' : 'json';
  if (lineEnd === -1 && mayContinue) return undefined;
  if (isTableHeader(line)) return 'csv';
  if (text.split('\n').some(isLogLine)) return 'jepsen-log';
  // A title may precede the header of a table, so more text is needed.
  return mayContinue ? undefined : 'jsonl';
}

/** The lines at the start of the text that begin with `#`, other than EDN's sets, discards and tagged values. */
export function leadingComments(text: string): string {
  return /^(?:\s*#(?![{_:]|\w+ ?[{[]|[\w-]+[./][\w./-]+\s*[{[(])[^\n]*(?:\n|$))*/.exec(text)?.[0] ?? '';
}

/** Whether the line consists of column names with separators. */
function isTableHeader(line: string): boolean {
  return /^"?[A-Za-z]\w{0,50}"?(?:[,;\t]"?\w{0,50}"?){1,50}\r?$/.test(line);
}

/** EDN or JSON, determined by the character after the opening bracket of a map. */
function ednOrJson(next: string | undefined, mayContinue: boolean, json: FormatName): FormatName | undefined {
  if (next === undefined) return mayContinue ? undefined : json;
  // A Python dict has single quotes, for which the JSON reader has a message.
  return /["'}]/.test(next) ? json : 'edn';
}

/** The format is always known after this many bytes. */
export const maxDetectionBytes = 64 * 1024;

/** Whether the line is an op or a line of one of Jepsen's loggers. */
function isLogLine(line: string): boolean {
  return (
    /^(?:[^{"#;]|\{GMT\}){0,300}?\bjepsen\.[\w.-]+(?: -|:)? /.test(line) ||
    isJsonLog(line) ||
    logLineOf(line) !== undefined
  );
}
