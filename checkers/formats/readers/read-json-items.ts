// Reads JSON that does not have one op per line: concatenated values, or the elements of an array.

import { FormatError } from '../../history/history-file-error.ts';
import { isOpField } from '../../history/operation.ts';
import { maxNesting } from '../../json.ts';
import { bare, findJsonError, quoted } from '../../json-errors.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { addJson, toLosslessJson } from './json-op.ts';
import { placeIn, TextPlaces } from './text-of-bytes.ts';

/** Adds the ops of a text that begins on line `line`. Throws a FormatError, or a HistoryFileError. */
export function readJsonItems(text: string, line: number, history: ImportedHistory): void {
  const places = new TextPlaces(text, line);
  let array: 'none' | 'open' | 'closed' = 'none';
  for (let at = nextItem(text, 0, false); at < text.length;) {
    const character = text.charAt(at);
    const unexpected = (allowed: string): FormatError =>
      new FormatError(
        `found ${quoted(text.slice(at, at + 12))}; expected ${allowed}`,
        placeIn(text, at, line),
      );
    if (array === 'closed') throw unexpected('the end of the file');
    const isArray: boolean = character === '[' && array === 'none' && history.builder.length === 0;
    if (isArray || (character === ']' && array === 'open')) {
      array = isArray ? 'open' : 'closed';
      at = nextItem(text, at + 1, false);
      continue;
    }
    if (character === ',' || character === ']' || character === '}') throw unexpected('an op object');
    const end = endOfItem(text, at);
    if (end === undefined) return handleTruncation(text, at, line, history);
    const item = text.slice(at, end);
    const json = toLosslessJson(item, history);
    if (json === undefined) throw syntaxError(text, at, item, line, history);
    addJson(json, places.of(at), history);
    at = nextItem(text, end, true);
  }
  if (array === 'open')
    history.cutOff(placeIn(text, text.length, line), placeIn(text, text.length, line).line);
}

/** Skips white space, and any commas after an item: missing and extra commas are accepted. */
function nextItem(text: string, from: number, isAfterItem: boolean): number {
  const blanks = isAfterItem ? ' \t\r\n,' : ' \t\r\n';
  let at = from;
  while (at < text.length && blanks.includes(text.charAt(at))) at++;
  return at;
}

/** Undefined if the text ends within the item. */
function endOfItem(text: string, start: number): number | undefined {
  let depth = 0;
  for (let at = start; at < text.length; at++) {
    const character = text.charAt(at);
    if (character === '"') {
      for (at++; at < text.length && text.charAt(at) !== '"'; at++) if (text.charAt(at) === '\\') at++;
      if (at >= text.length) return undefined;
    } else if (character === '[' || character === '{') depth++;
    else if (character === ']' || character === '}') {
      if (depth === 0) return at;
      if (--depth === 0) return at + 1;
    } else if (depth === 0 && (character === ',' || character === '\n')) return at;
  }
  return depth === 0 ? text.length : undefined;
}

/** A syntax error before the item's last line means that the file is damaged, not truncated. */
function handleTruncation(text: string, at: number, line: number, history: ImportedHistory): void {
  const item = text.slice(at);
  const problem = findJsonError(item, maxNesting + 2, isOpField);
  const isDamaged = history.builder.length === 0 || (problem?.at ?? 0) < item.trimEnd().lastIndexOf('\n');
  if (problem !== undefined && isDamaged) throw syntaxError(text, at, item, line, history);
  history.cutOff(placeIn(text, at, line), placeIn(text, text.length, line).line, item);
}

function syntaxError(
  text: string,
  at: number,
  item: string,
  line: number,
  { builder }: ImportedHistory,
): FormatError {
  const place = placeIn(text, at, line);
  if (/^[\s[{]*'/.test(item))
    return new FormatError(
      'found single quotes, as in a printed Python dict; use json.dumps(op) instead',
      place,
    );
  if (builder.length === 0 && !/^[[{]/.test(item)) {
    const found = bare(item.split('\n', 1)[0] ?? '');
    return new FormatError(
      `found ${found}; expected ops in JSON or EDN, a Jepsen log, or a table with the columns f, start_ms and end_ms, separated by commas, semicolons, tabs or |`,
      place,
    );
  }
  const problem = findJsonError(item, maxNesting + 2, isOpField);
  return new FormatError(`invalid JSON op: ${problem?.what}`, placeIn(text, at + (problem?.at ?? 0), line));
}
